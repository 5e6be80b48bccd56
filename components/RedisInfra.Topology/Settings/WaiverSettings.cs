using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>The reasons for which production rules do not apply to a deployment. Reports and proofs show them.</summary>
public sealed record WaiverSettings
{
    /// <summary>The reason for running without authentication.</summary>
    /// <example>only the application can reach the network</example>
    public string? Auth { get; init; }

    /// <summary>The reason for a password of fewer than 16 characters.</summary>
    /// <example>the applications change it after the move</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? ShortPassword { get; init; }

    /// <summary>The reason for running without TLS. It means the same as <c>tls.because</c>.</summary>
    /// <example>the mesh encrypts</example>
    public string? Tls { get; init; }

    /// <summary>The reason for running without persistence, although it evicts no keys.</summary>
    /// <example>users can sign in again</example>
    public string? Persistence { get; init; }

    /// <summary>The reason for running without a replica of each primary.</summary>
    /// <example>a short outage is acceptable</example>
    public string? Replicas { get; init; }

    /// <summary>The reason for running without the exporter.</summary>
    /// <example>our own agent monitors it</example>
    public string? Monitoring { get; init; }

    /// <summary>The reason for running without scheduled backups. It means the same as <c>backup.because</c>.</summary>
    /// <example>the disks have snapshots</example>
    public string? Backup { get; init; }

    /// <summary>The reason for running with the web UI.</summary>
    /// <example>only operators can reach the host</example>
    public string? Ui { get; init; }
}
