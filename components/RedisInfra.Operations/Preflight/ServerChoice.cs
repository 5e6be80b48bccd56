using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>
/// Chooses the Redis version of a deployment without <c>platform.image</c>. A server cannot read the data of a later minor version, so an existing
/// deployment keeps its minor version, and gets only patches.
/// </summary>
/// <param name="Patches">The latest patch of each minor version that has been the default, oldest first. New deployments get the last.</param>
/// <remarks>
/// If the record has no version, the name of the nodes' image decides. <c>render</c> reads the cluster, or else the earlier manifests, or else takes the
/// oldest version that was ever the default. Data of an unknown version, such as the volumes of a destroyed stack, gets the default for as long as every
/// release had the same minor version. Otherwise the update asks for <c>platform.image</c>.
/// </remarks>
internal sealed record ServerChoice(ImmutableArray<Version> Patches, DeployedServer Deployed)
{
    public const string Setting = "platform.image";

    public Version Version => Deployed.Version is { } deployed ? Patches.Append(deployed).Where(each => IsSameMinor(each, deployed)).Max()! : Patches[^1];

    /// <summary>The image's name on Docker Hub.</summary>
    public string Image => $"redis:{Version}";

    /// <summary>Whether the deployment stays on another minor version than a new one would get.</summary>
    public bool IsKept => !IsSameMinor(Version, Patches[^1]);

    /// <summary>Refuses the default if it may be another minor version than the one that wrote the data.</summary>
    /// <param name="previous">Null if the guards found no deployment.</param>
    public IEnumerable<SettingError> Validate(DeploymentSpec? previous)
    {
        if (Deployed.Version is not null || (previous is null && !Deployed.HasData))
            yield break;
        if (previous?.RedisVersion is { } recorded ? IsSameMinor(recorded, Version) : Patches.Length == 1)
            yield break;
        yield return new(Setting, Found: null,
            $"cannot read which Redis version wrote this deployment's data, and the default {Image} could upgrade it for good. "
            + $"Set this to the image that it last ran, such as redis:{previous?.RedisVersion ?? Patches[0]}, for one update")
        { Code = "redis-version-unknown" };
    }

    public IEnumerable<SettingAdvice> Advise()
    {
        if (!IsKept)
            yield break;
        var upgrade = Version < Patches[^1] ? $". To upgrade, which you cannot undo, set this to redis:{Patches[^1]}" : "";
        var patches = Patches.Any(patch => IsSameMinor(patch, Version)) ? "" : ", for which RedisInfra has no patches";
        yield return new(Setting, $"is not set, so the deployment stays on Redis {Version.ToString(2)}{patches}{upgrade} [redis-version-kept]", IsWarning: false);
    }

    private static bool IsSameMinor(Version one, Version other) => (one.Major, one.Minor) == (other.Major, other.Minor);
}
