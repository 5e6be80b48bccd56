using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Verification;

/// <summary>The verification results of one deployment.</summary>
public sealed record DeploymentReport
{
    /// <summary>The deployment's description; null if it could not be queried.</summary>
    public DeploymentFacts? Facts { get; init; }

    public ImmutableArray<CheckResult> Checks { get; init; } = [];

    public ImmutableArray<DrillResult> Drills { get; init; } = [];

    public ImmutableArray<WorkloadResult> Workloads { get; init; } = [];

    /// <summary>The key counts at the end; null if the nodes cannot be queried.</summary>
    [JsonIgnore]
    internal KeyCensus? Census { get; init; }

    [JsonIgnore]
    public bool Passed => !Failures.Any();

    /// <summary>Why the checks could not use the deployment's endpoint, so that no drill could run either. Null if they could.</summary>
    internal string? WhyNotReached => Checks.FirstOrDefault(check => check is { Name: "ping", Status: VerificationStatus.NotApplicable })?.Detail;

    internal bool HasRunDrills => Drills.Any(drill => drill.Status != VerificationStatus.NotApplicable);

    /// <summary>The drills' warnings, each after its drill's name.</summary>
    internal IEnumerable<string> DrillWarnings =>
        Drills.SelectMany(drill => (drill.Warnings ?? []).Select(warning => $"{drill.Name}: {warning}"));

    /// <summary>The failed checks, drills and workloads, each with its reason.</summary>
    [JsonIgnore]
    public IEnumerable<(string Name, string Detail)> Failures =>
        Checks.Select(c => (c.Name, c.Status, c.Detail))
            .Concat(Drills.Select(d => (d.Name, d.Status, d.Detail)))
            .Concat(Workloads.Select(w => (w.Name, w.Status, w.Detail)))
            .Where(result => result.Status == VerificationStatus.Failed)
            .Select(result => (result.Name, result.Detail));
}
