namespace RedisInfra.Components;

/// <summary>The part of a deployment whose objects a <see cref="KubernetesPatch"/> changes.</summary>
public enum PatchRole
{
    /// <summary>The data nodes, and the Services that lead to them.</summary>
    Data,

    /// <summary>The sentinels and their Services.</summary>
    Sentinel,

    /// <summary>The proxies of <c>primaryService</c>, and the gateway of <c>service.domain</c>.</summary>
    Proxy,

    /// <summary>The form, verification and backup Jobs.</summary>
    Jobs,

    /// <summary>Only the scheduled backups and the archiver.</summary>
    Backup,
}
