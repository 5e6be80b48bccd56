namespace RedisInfra.DayTwo;

/// <summary>The input of the rules, and the commands that they suggest.</summary>
internal sealed record FindingContext(string Stack, DateTimeOffset Now, DeploymentEvidence Evidence)
{
    public string Logs => $"redisinfra logs {Evidence.Status.Name} --stack {Stack}";

    public static string Explain(string settingOrCode) => $"redisinfra explain {settingOrCode}";

    /// <summary>Returns the command that sends a command to a node.</summary>
    public string Ask(string node, string command) => Evidence.Status.Service is null
        ? $"redisinfra connect --stack {Stack} --node {node} --user operator -- {command}"
        : $"redisinfra connect --stack {Stack} --deployment {Evidence.Status.Name} -- {command}";

    public NodeActivity? ActivityOf(string node) => Evidence.Nodes.FirstOrDefault(each => each.Name == node);

    /// <summary>Returns whether a node was a primary at a time. If nothing shows its role, it may have been one.</summary>
    public bool WasPrimary(string node, DateTimeOffset at)
    {
        bool ChangesRole(LifecycleEvent happened) =>
            happened.Replaced == node || (happened.Node == node && happened.Kind is not LifecycleEventKind.Restarted);

        if (Evidence.Events.FirstOrDefault(happened => happened.At > at && ChangesRole(happened)) is not { } next)
            return ActivityOf(node)?.IsPrimary ?? true;
        return next.Replaced == node || next.Kind is LifecycleEventKind.Demoted;
    }

    /// <summary>Returns the clients of a node that last sent one of these commands on any of their connections.</summary>
    public IEnumerable<ClientGroup> SendersOf(string node, params IEnumerable<string> commands) =>
        Evidence.Clients.Where(client => client.Node == node && commands.Any(client.LastSent));

    /// <summary>Returns a command that ends with a key, or else <c>explain</c> if a shell would change the key.</summary>
    public string AskAbout(string node, string command, string key, string code) =>
        ArgumentOf(key) is { } argument ? Ask(node, $"{command} {argument}") : Explain(code);

    /// <summary>Returns the recent ones of some occurrences, or all of them if none is recent.</summary>
    public List<T> Latest<T>(IEnumerable<T> occurrences, Func<T, DateTimeOffset> time)
    {
        var all = occurrences.OrderBy(time).ToList();
        var recent = all.FindAll(each => Now - time(each) <= Recency.Recent);
        return recent.Count > 0 ? recent : all;
    }

    // Double quotes mean the same to sh, PowerShell and cmd, as long as they hold only these characters.
    private static string? ArgumentOf(string key)
    {
        bool HasOnly(string signs) => key.All(each => char.IsLetterOrDigit(each) || signs.Contains(each, StringComparison.Ordinal));

        var isShortened = key.EndsWith("...", StringComparison.Ordinal);
        if (isShortened || key is [] or ['-' or '@', ..])
            return null;
        if (HasOnly(":_.-"))
            return key;
        return HasOnly(":_.-{}[]()*?/#@=+,;~' ") ? $"\"{key}\"" : null;
    }
}
