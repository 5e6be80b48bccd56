namespace RedisInfra.DayTwo;

/// <summary>Turns the Pulumi CLI's error output into an error with a remedy and a stable code.</summary>
internal static class PulumiErrors
{
    public const string NotLoggedIn = "pulumi-not-logged-in";
    public const string NoStack = "no-pulumi-stack";
    public const string Other = "pulumi-failed";

    /// <param name="command">The command that failed, for the message.</param>
    /// <param name="stack">The stack that the command named, if any.</param>
    /// <param name="error">The error output. An error that is not recognised is passed on as it is.</param>
    public static CommandException Of(string command, string? stack, string error)
    {
        bool Says(string words) => error.Contains(words, StringComparison.OrdinalIgnoreCase);

        if (Says("PULUMI_ACCESS_TOKEN must be set") || Says("invalid access token") || Says("`pulumi login`"))
            return CommandException.Failed(
                NotLoggedIn,
                "the Pulumi CLI is not logged in. Run `pulumi login`, or set PULUMI_ACCESS_TOKEN or PULUMI_BACKEND_URL");
        if (Says("no stack named"))
            return CommandException.Usage(
                NoStack,
                $"Pulumi has no stack '{stack}'. Check the backend with `pulumi whoami --verbose`, or create the stack with `pulumi stack init {stack}`");
        if (Says("incorrect passphrase"))
            return CommandException.Usage(
                "wrong-passphrase",
                $"stack '{stack}': wrong passphrase: PULUMI_CONFIG_PASSPHRASE does not decrypt this stack's secrets");
        if (Says("passphrase must be set"))
            return CommandException.Usage(
                "missing-passphrase",
                $"stack '{stack}' is protected by a passphrase: set PULUMI_CONFIG_PASSPHRASE or PULUMI_CONFIG_PASSPHRASE_FILE");
        if (Says("the stack is currently locked") || Says("Another update is currently in progress"))
            return Locked(stack);
        var cause = error.Length == 0 ? "" : $": {error.Replace("error: ", "", StringComparison.Ordinal).ReplaceLineEndings(" ")}";
        return CommandException.Failed(Other, $"`{command}` failed{cause}");
    }

    public static CommandException Locked(string? stack) => CommandException.Failed(
        "stack-locked",
        $"stack '{stack}' is in use by another Pulumi update: wait for it to finish. If it was killed, run `pulumi cancel --stack {stack}`");
}
