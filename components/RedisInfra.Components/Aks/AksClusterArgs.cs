using Pulumi;
using RedisInfra.Components.Azure;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The arguments of an <see cref="AksCluster"/>.</summary>
public sealed class AksClusterArgs : ResourceArgs
{
    /// <summary>The cluster's settings. Set the name and region; the rest have safe defaults.</summary>
    [Inline]
    public AksSettings Settings { get; init; } = new();

    /// <summary>
    /// Whether a cluster that the component creates must limit who can reach its API server, or else accept only Entra identities. Default: as for
    /// <see cref="RedisArgs.Production"/>.
    /// </summary>
    public bool? Production { get; init; }

    /// <summary>Whether to print warnings about settings that are valid but risky. Default: true.</summary>
    public bool Advise { get; init; } = true;

    /// <summary>Errors that stop the update if the cluster does not exist yet, with full paths.</summary>
    internal IEnumerable<SettingError> ErrorsIfNew { get; init; } = [];

    /// <summary>Returns the validation errors, with paths relative to the settings.</summary>
    internal static IEnumerable<SettingError> Errors(AksSettings settings) => AzureRules.Errors(AksRules.All, settings);

    /// <summary>Returns warnings about settings that are valid but risky.</summary>
    internal static IEnumerable<SettingAdvice> Advice(AksSettings settings) => AzureRules.Warnings(AksRules.All, settings);
}
