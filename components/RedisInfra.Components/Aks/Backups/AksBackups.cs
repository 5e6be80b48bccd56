using System.Collections.Immutable;
using System.Text.Json.Serialization;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The Azure resources for scheduled backups without keys: a Blob container, a registry, a workload identity and their roles.</summary>
public sealed record AksBackups
{
    /// <summary>Whether to create the resources. The identity that deploys must be allowed to assign roles. Default: off.</summary>
    /// <remarks>
    /// <para>
    /// In a stack file, each deployment on Kubernetes without <c>backup.to</c> or <c>backup.because</c> is then backed up daily at 03:00 UTC, once
    /// <c>redisinfra image</c> has run. On a cluster that the stack creates, <c>prometheus.enabled</c> then defaults to true.
    /// </para>
    /// </remarks>
    public bool Enabled { get; init; }

    /// <summary>
    /// The name of the new storage account and the new registry, which must be unique in all of Azure. Default: a name derived from the subscription
    /// and the stack, which <c>redisinfra image</c> writes here.
    /// </summary>
    public string? Name { get; init; }

    /// <summary>
    /// The region of the new storage account and the new registry. It needs availability zones. Choose another one than the cluster's, so that the
    /// backups survive the loss of that region. Default: the cluster's region.
    /// </summary>
    /// <remarks>
    /// <para>An account cannot move. A registry in another region than the cluster is in the account's resource group, and Pulumi never deletes it.</para>
    /// </remarks>
    /// <example>northeurope</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Location { get; init; }

    /// <summary>Whether Azure refuses to delete the storage account. The identity that deploys must be Owner or User Access Administrator. Default: off.</summary>
    /// <remarks>
    /// <para>
    /// Azure then also refuses to delete role assignments on the account. So turn the lock off for an update that removes one of the
    /// <see cref="Readers"/>, or that changes the storage or the identity. The lock does not protect single backups.
    /// </para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Lock { get; init; }

    /// <summary>An existing resource group for the new storage account. Default: a new group, which Pulumi never deletes.</summary>
    public string? ResourceGroup { get; init; }

    /// <summary>
    /// Resource id of an existing Blob container, or of an existing storage account in which to create the container <c>redis-backups</c>. Default: a new
    /// zone-redundant account.
    /// </summary>
    public string? Storage { get; init; }

    /// <summary>
    /// Resource id of an existing Azure container registry, on which the cluster gets the role AcrPull. For a registry that the cluster can already pull
    /// from, give the host name instead. Default: a new registry.
    /// </summary>
    public string? Registry { get; init; }

    /// <summary>
    /// Whether the existing registry has ABAC repository permissions, and so ignores AcrPull and AcrPush. The stack then assigns Container Registry
    /// Repository Reader and Writer instead. Default: no.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RegistryHasAbac { get; init; }

    /// <summary>Resource id of an existing user-assigned identity for the backup pods, in the stack's subscription. Default: a new identity.</summary>
    public string? Identity { get; init; }

    /// <summary>Object ids of further Entra users, groups or identities that may read the backups, and so restore or test them. Default: none.</summary>
    public SettingsList<string> Readers { get; init; } = [];

    /// <summary>Whether to create the role assignments. Turn it off if they exist, or if an administrator creates them. On by default.</summary>
    public bool AssignRoles { get; init; } = true;

    /// <summary>
    /// Whether the identity that deploys already has its roles on the storage and the registry, for example from another stack. The stack then leaves
    /// these roles out, because Azure rejects a second assignment. Default: no.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DeployerHasRoles { get; init; }
}
