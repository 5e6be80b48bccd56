namespace RedisInfra.Components;

/// <summary>The channel for an AKS cluster's automatic Kubernetes upgrades.</summary>
public enum AksUpgrades
{
    /// <summary>Patches of the current minor version.</summary>
    Patch,

    /// <summary>The minor version before the latest.</summary>
    Stable,

    /// <summary>The latest minor version.</summary>
    Rapid,

    /// <summary>No automatic Kubernetes upgrades.</summary>
    None,
}
