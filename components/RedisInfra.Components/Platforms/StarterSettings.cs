using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>What the stack file that <c>redisinfra init</c> writes needs for a platform.</summary>
internal sealed record StarterSettings
{
    /// <summary>The placeholder for the verifier image. No registry can have its host name.</summary>
    public const string SampleImage = "your-registry.example/redis-verifier:1";

    /// <summary>The placeholder for the backups' destination. No storage account can have its name.</summary>
    public const string SampleContainer = "https://your-account.blob.core.windows.net/backups";

    /// <summary>The comment above <c>platform</c>.</summary>
    public string Comment { get; init; } = "Where nodes run.";

    /// <summary>The platform's required settings with placeholder values, each as <c>key: value</c>.</summary>
    public ImmutableArray<string> Settings { get; init; } = [];

    /// <summary>The platform's settings that a new production stack should have, each as <c>key: value</c>.</summary>
    public ImmutableArray<string> ProductionSettings { get; init; } = [];

    /// <summary>The <c>backup.to</c> of a new production stack.</summary>
    public string BackupTarget { get; init; } = "{ directory: backups }";

    /// <summary>What the user must do before the scheduled backups run, as one sentence.</summary>
    public string BackupSteps { get; init; } = "Put the backups on another disk, and install the systemd timer that `redisinfra render` writes.";

    /// <summary>Further lines under <c>config:</c>, with placeholder values.</summary>
    public ImmutableArray<string> ConfigLines { get; init; } = [];

    /// <summary>Whether a provider runs the servers, and so takes care of failover, certificates and metrics.</summary>
    public bool IsManaged { get; init; }

    /// <summary>Whether <c>platform.name</c> must differ from that of every other project.</summary>
    public bool HasGlobalName { get; init; }

    /// <summary>Whether applications are blocked until a setting names their namespaces.</summary>
    public bool HasNamespaces { get; init; }

    /// <summary>The default of <c>platform.storage.size</c>. Null if the platform's volumes have no size.</summary>
    public MemorySize? VolumeSize { get; init; }

    /// <summary>Whether the user must edit the file before deploying it.</summary>
    public bool HasPlaceholders => !Settings.IsEmpty || !ConfigLines.IsEmpty;
}
