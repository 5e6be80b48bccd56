using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>An Entra identity that may connect.</summary>
public sealed record EntraAssignment
{
    /// <summary>A name for the assignment, made of letters and digits. Azure Cache for Redis also allows hyphens.</summary>
    public string Name { get; init; } = "";

    /// <summary>The object id of the user, service principal or managed identity.</summary>
    [Reference]
    public SettingsText ObjectId { get; init; } = "";

    /// <summary>
    /// The access policy. On Azure Cache for Redis: <c>Data Owner</c>, <c>Data Contributor</c> (default), <c>Data Reader</c> or a policy of your
    /// own. Managed Redis has only <c>default</c>.
    /// </summary>
    public string? Policy { get; init; }

    /// <summary>Whether the identity had access before the stack took the service over. The stack then leaves its assignment alone. Default: no.</summary>
    /// <remarks>
    /// <para>
    /// Removing such an identity from the list does not revoke its access, so also delete its assignment in Azure. Do not set this on an identity whose
    /// assignment the stack created, because Pulumi would delete that assignment.
    /// </para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Existing { get; init; }
}
