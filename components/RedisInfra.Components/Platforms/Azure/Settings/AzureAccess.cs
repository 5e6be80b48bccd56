using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>How applications authenticate.</summary>
public sealed record AzureAccess
{
    /// <summary>Whether clients can authenticate with access keys. On by default. The password in the outputs is an access key.</summary>
    public bool Keys { get; init; } = true;

    /// <summary>Entra identities that may connect. Default: none.</summary>
    public ImmutableArray<EntraAssignment> Entra { get; init; } = [];
}
