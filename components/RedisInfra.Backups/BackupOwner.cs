using System.Text.Json.Serialization;

namespace RedisInfra.Backups;

/// <summary>The deployment that wrote a backup. The names in a backup's path do not say that, because projects share them.</summary>
/// <param name="Id">Hexadecimal digits that no other deployment has.</param>
/// <param name="Place">Where the stack file puts the deployment, such as <c>namespace redis</c> or <c>port 6379</c>.</param>
internal sealed record BackupOwner(string Id, string Project, string Place)
{
    /// <summary>When the deployment was created; null if that is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? Since { get; init; }

    /// <summary>Whether the stack knows that this deployment has lost keys, so that it is no new project's first.</summary>
    [JsonIgnore]
    public bool HasLostKeys { get; init; }

    /// <summary>Whether the project has the name of every clone of this repository, and of every project from <c>init</c> before 0.14.0.</summary>
    [JsonIgnore]
    public bool HasCommonName => Project == "redisinfra";

    /// <summary>Returns whether the same stack file can have created both deployments.</summary>
    public bool Resembles(BackupOwner other) => Project == other.Project && Place == other.Place;

    public override string ToString() => $"{Id} (project {Project}, {Place})";
}
