using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>The outcome of a verification.</summary>
public sealed record VerificationReport
{
    public bool Passed => Deployments.Values.All(d => d.Passed);

    /// <summary>The name of the verified stack; null if not recorded.</summary>
    public string? Stack { get; init; }

    /// <summary>The start time of the verification; null if not recorded.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>The version of the program that ran the verification; null if not recorded.</summary>
    public string? Version { get; init; }

    public ImmutableSortedDictionary<string, DeploymentReport> Deployments { get; init; } =
        ImmutableSortedDictionary<string, DeploymentReport>.Empty;

    public string ToJson() => ReportJson.Write(this);

    /// <summary>Returns whether the verification connected to a deployment.</summary>
    internal bool Reached(string deployment) => Deployments.GetValueOrDefault(deployment) is { WhyNotReached: null };
}
