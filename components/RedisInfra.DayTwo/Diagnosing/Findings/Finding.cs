using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>One thing that is wrong with a deployment.</summary>
/// <param name="Code">The stable name of the kind of finding, which <c>explain</c> describes.</param>
/// <param name="Summary">One sentence that names the culprit.</param>
internal sealed record Finding(Severity Severity, string Code, string Summary)
{
    public string Deployment { get; init; } = "";

    public ImmutableArray<string> Evidence { get; init; } = [];

    /// <summary>What to change. Null if the summary says it.</summary>
    public string? Advice { get; init; }

    /// <summary>The command to run next. It changes no data.</summary>
    public required string Next { get; init; }

    /// <summary>When it was last seen; null if it describes the present.</summary>
    public DateTimeOffset? LastSeen { get; init; }

    internal Harm Harm { get; init; } = Severity is Severity.Critical ? Harm.Failures : Harm.Delay;

    /// <summary>The node at fault; null if that is unknown, or if there are several.</summary>
    internal string? Node { get; init; }

    /// <summary>The key, the command or the first word of the error that the finding is about.</summary>
    internal string? Key { get; init; }

    internal Symptom Symptom { get; init; }

    /// <summary>Returns whether another finding is only an effect of this one.</summary>
    internal Func<Finding, bool> Explains { get; init; } = _ => false;

    internal bool Shows(Symptom symptom, string? node) => Symptom == symptom && (Node is null || node is null || Node == node);
}
