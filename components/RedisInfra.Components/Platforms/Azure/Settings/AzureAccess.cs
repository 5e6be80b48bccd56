using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>How applications authenticate.</summary>
public sealed record AzureAccess
{
    /// <summary>Whether clients can authenticate with access keys. On by default. The password in the outputs is an access key.</summary>
    public bool Keys { get; init; } = true;

    /// <summary>The access key that is the password in the outputs. Switch it to rotate the keys without downtime. Default: primary.</summary>
    public AzureAccessKey ActiveKey { get; init; }

    /// <summary>A Key Vault that receives the active key as a secret. Default: none.</summary>
    /// <remarks>
    /// <para>
    /// Each update writes the key there, so applications need no access to the stack. The vault must exist in the stack's subscription. A secret that
    /// an update creates stays in the vault if you remove the setting or the deployment.
    /// </para>
    /// </remarks>
    public KeyVaultExport? KeyVault { get; init; }

    /// <summary>Entra identities that may connect. Default: none.</summary>
    public SettingsList<EntraAssignment> Entra { get; init; } = [];
}
