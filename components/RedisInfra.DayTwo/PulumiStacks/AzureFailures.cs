namespace RedisInfra.DayTwo;

/// <summary>Recognises the errors of Azure that pass with time or with a refresh. No program can wait for them.</summary>
internal static class AzureFailures
{
    /// <summary>Whether a deletion met a lock or a DNS link. Both still apply for a while after they are deleted.</summary>
    public static bool IsLingering(PulumiResult result) => Says(result, "ScopeLocked") || Says(result, "CannotDeleteResource");

    /// <summary>Whether a geo-replicated database was sent without a member that Pulumi's state does not know.</summary>
    public static bool NeedsRefresh(PulumiResult result) => Says(result, "Linked databases cannot");

    /// <summary>Returns the error with its remedy, or null for any other failure.</summary>
    public static CommandException? Of(string command, PulumiResult result)
    {
        if (IsLingering(result))
        {
            return CommandException.Failed(
                "lock-lingers",
                $"`{command}` failed, because Azure applies a lock or a DNS link for up to two minutes after its deletion. "
                + "Repeat the command. If it fails again, remove the lock or link that Azure's error names");
        }

        // Azure also uses OperationNotAllowed for a lack of quota.
        var isBusy = Says(result, "AnotherOperationInProgress") || Says(result, "OperationNotAllowed", "progress");
        return isBusy
            ? CommandException.Failed("azure-busy", $"`{command}` failed, because Azure is still at work on a resource. Repeat the command in a few minutes")
            : null;
    }

    private static bool Says(PulumiResult result, params string[] words) => !result.Succeeded
        && result.Messages("error").Any(message => words.All(word => message.Contains(word, StringComparison.Ordinal)));
}
