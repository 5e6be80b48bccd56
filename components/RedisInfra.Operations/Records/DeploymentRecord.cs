using System.Collections.Immutable;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>
/// The record of a deployment's settings and key counts, stored on its platform for the next update and for day-two commands. It holds no secret.
/// </summary>
internal sealed record DeploymentRecord
{
    public int Format { get; init; } = RecordFormat.Current;

    /// <summary>Distinguishes this deployment from an earlier or later one of the same name. It changes when the deployment starts empty.</summary>
    public required string Id { get; init; }

    /// <summary>The <see cref="Id"/> before the deployment first started empty, which its backups go on naming. Null until then.</summary>
    public string? FirstId { get; init; }

    /// <summary>Null if an earlier release created the deployment.</summary>
    public DateTimeOffset? CreatedAt { get; init; }

    public required RecordOwner Owner { get; init; }

    /// <summary>The directory of the embedded engine's state, so that a second checkout does not take the nodes over. Null under Pulumi.</summary>
    public string? StateDirectory { get; init; }

    /// <summary>The types of a component's parents, as in its URN. Empty without a parent. Null for a stack file, and if an earlier release wrote the record.</summary>
    public string? Parents { get; init; }

    /// <summary>The settings of the last update that finished.</summary>
    public required DeploymentSpec Applied { get; init; }

    /// <summary>The settings of an update that began and did not finish. Each node may have these or the applied ones.</summary>
    public DeploymentSpec? Pending { get; init; }

    /// <summary>Whether an update that creates resources has begun, and has not applied them all. Null on platforms that do not need this.</summary>
    public bool? IsCreating { get; init; }

    /// <summary>The objects that the platform stored with other values than the applied ones, by resource.</summary>
    public ImmutableSortedDictionary<string, AdmittedObject>? Admitted { get; init; }

    /// <summary>The last generation of each removed user's password, as long as the counters could derive it again. Null if there is none.</summary>
    public ImmutableSortedDictionary<string, int>? RemovedUsers { get; init; }

    /// <summary>The key counts that the next verification compares with.</summary>
    public KeyCensus? Keys { get; init; }

    /// <summary>The nodes that a drill has disturbed and not yet brought back.</summary>
    public ImmutableArray<string> DisturbedNodes { get; init; } = [];

    /// <summary>The revision that last passed its drills, if an earlier release wrote the record. Pulumi's state holds it now.</summary>
    public string? DrilledRevision { get; init; }
}
