using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>A validation rule for an Azure service or an AKS cluster.</summary>
internal sealed record AzureRule<TPlan>
{
    /// <param name="id">The rule's number in docs/reference/azure-rules.md.</param>
    /// <param name="path">The setting at fault.</param>
    /// <param name="isBroken">Returns true if the rule is violated.</param>
    /// <param name="found">Returns the offending value, or null if there is none.</param>
    /// <param name="message">Returns what is wrong, what is allowed and what to write instead.</param>
    /// <param name="isWarning">Whether a violation is only a warning.</param>
    public AzureRule(
        string id, string path, Func<TPlan, bool> isBroken, Func<TPlan, object?> found, Func<TPlan, string> message, bool isWarning = false)
    {
        Id = id;
        Path = path;
        IsBroken = isBroken;
        Found = found;
        MessageOf = message;
        IsWarning = isWarning;
    }

    /// <summary>Creates a rule whose message is always the same.</summary>
    public AzureRule(string id, string path, Func<TPlan, bool> isBroken, Func<TPlan, object?> found, string message, bool isWarning = false)
        : this(id, path, isBroken, found, _ => message, isWarning)
    {
    }

    public string Id { get; }

    public string Path { get; }

    public Func<TPlan, bool> IsBroken { get; }

    public Func<TPlan, object?> Found { get; }

    public Func<TPlan, string> MessageOf { get; }

    public bool IsWarning { get; }

    /// <summary>The error's stable code, if it has one besides its rule number.</summary>
    public string? Code { get; init; }

    public SettingError ToError(TPlan plan)
    {
        var found = Convert.ToString(Found(plan), CultureInfo.InvariantCulture);
        return new(Path, string.IsNullOrEmpty(found) ? null : found, $"{MessageOf(plan)} ({Id})") { Code = Code };
    }

    public SettingAdvice ToAdvice(TPlan plan) => new(Path, $"{MessageOf(plan)} ({Id})", IsWarning: true);
}
