using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>An active geo-replication group of Managed Redis.</summary>
public sealed record ManagedGeo
{
    /// <summary>The group's name, the same for all members.</summary>
    public string Group { get; init; } = "";

    /// <summary>Resource ids of the other members' databases (<c>…/redisEnterprise/NAME/databases/default</c>).</summary>
    /// <remarks>
    /// <para>
    /// Pulumi ignores edits on an existing database, because the provider would recreate it. To grow the group, create the new member with the existing
    /// ones as its <c>members</c>. To shrink the group, delete the member.
    /// </para>
    /// </remarks>
    [Reference(IsGuarded = true)]
    public SettingsTextList Members { get; init; } = [];
}
