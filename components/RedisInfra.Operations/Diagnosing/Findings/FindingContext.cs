namespace RedisInfra.Operations;

/// <summary>The input of the rules, and the commands that they suggest.</summary>
internal sealed record FindingContext(string Stack, DateTimeOffset Now, DeploymentEvidence Evidence)
{
    /// <summary>Returns a key as an argument that every shell leaves unchanged, or else a placeholder.</summary>
    public static string ArgumentOf(string key)
    {
        var isPlain = key is [not '-', ..] && !key.EndsWith("...", StringComparison.Ordinal)
            && key.All(character => char.IsAsciiLetterOrDigit(character) || character is ':' or '_' or '.' or '-');
        return isPlain ? key : "KEY";
    }

    public string Logs => $"redisinfra logs {Evidence.Status.Name} --stack {Stack}";

    public static string Explain(string settingOrCode) => $"redisinfra explain {settingOrCode}";

    /// <summary>Returns the command that sends a command to a node.</summary>
    public string Ask(string node, string command) => Evidence.Status.Service is null
        ? $"redisinfra connect --stack {Stack} --node {node} --user operator -- {command}"
        : $"redisinfra connect --stack {Stack} --deployment {Evidence.Status.Name} -- {command}";

    public NodeActivity? ActivityOf(string node) => Evidence.Nodes.FirstOrDefault(each => each.Name == node);
}
