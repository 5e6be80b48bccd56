using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>The input of the preflight: the planned deployments of an update or preview, and where to find their previous state.</summary>
internal sealed record PreflightRequest(RecordOwner Owner, ImmutableArray<PlannedDeployment> Deployments)
{
    /// <summary>Null for a rendering, and for a component whose memory cannot be read.</summary>
    public EngineMemory? Memory { get; init; }

    /// <inheritdoc cref="DeploymentRecord.StateDirectory"/>
    public string? StateDirectory { get; init; }

    /// <inheritdoc cref="DeploymentRecord.Parents"/>
    public string? Parents { get; init; }

    /// <summary>Returns other places to look for a deployment. Used only if it is neither in Pulumi's outputs nor at the location in its settings.</summary>
    public Func<PlannedDeployment, IEnumerable<(string Platform, PlatformAccess Access)>> OtherLocations { get; init; } = _ => [];

    /// <summary>The places, by deployment name, in which to look for removed deployments that <see cref="Memory"/> lacks.</summary>
    public IReadOnlyDictionary<string, PlatformAccess> Unlisted { get; init; } = ImmutableDictionary<string, PlatformAccess>.Empty;

    /// <summary>Returns the access to a deployment in <see cref="Memory"/>.</summary>
    public Func<RunningDeployment, PlatformAccess?> AccessOf { get; init; } = PlatformAccess.Of;

    /// <summary>The project's folder, for the <see cref="IdentityRules"/>. Null if they ran before the engine's state was opened.</summary>
    public string? Folder { get; init; }

    /// <summary>The path above the deployments' names in errors and advice. Null for a component in a user's program.</summary>
    public string? SettingsPath { get; init; }

    /// <summary>Counts the keys of a running deployment. Null under mocks, where the preflight must not touch any host.</summary>
    public Func<RunningDeployment, Task<KeyCensus?>>? Count { get; init; }

    /// <summary>The consent that the user gave, by deployment. See <see cref="Confirmation"/>.</summary>
    public IReadOnlyDictionary<string, string> Confirmed { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Returns the settings that differ from the last update's. Empty if those are not known.</summary>
    public Func<DeploymentUpdate, ImmutableArray<SettingChange>> ChangedSettingsOf { get; init; } = _ => [];

    /// <summary>Returns whether a platform, by its kind, still stores the data of nodes that this update removes.</summary>
    public Func<string, bool> RetainsData { get; init; } = _ => false;

    /// <summary>Prints a warning while the update runs.</summary>
    public Action<string> Warn { get; init; } = _ => { };

    /// <summary>Whether the deployments must stay as they are, as in a preview or a rendering.</summary>
    public bool IsPreview { get; init; }

    public bool InspectsHosts => Count is not null;

    /// <summary>Whether <see cref="Memory"/> lists every deployment. Pulumi has no outputs from a failed update, or from a program that exports none.</summary>
    public bool HasCompleteMemory => Memory is not null && Owner.Engine == RecordOwner.Embedded;
}
