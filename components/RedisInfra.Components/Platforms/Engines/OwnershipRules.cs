using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Keeps one engine from taking over the nodes of the other. Each engine keeps its own passwords in its own state, so a takeover would lock out
/// every application.
/// </summary>
internal static class OwnershipRules
{
    /// <summary>Refuses a deployment whose nodes were created by another engine than the platform's.</summary>
    public static IEnumerable<SettingError> Validate(RedisPlatform platform, RedisPlan plan)
    {
        if (platform.OwnerOf(plan) is not { } owner || owner == platform.Engine.Kind)
        {
            yield break;
        }

        var (theirs, ours) = (CommandOf(owner), CommandOf(platform.Engine.Kind));
        yield return new("platform.kind", platform.Kind,
            $"these nodes were deployed with `{theirs} up`, and `{ours} up` would replace their passwords. Use `{theirs} up --stack {platform.Stack}`. "
            + $"To change engines, back up the data and run `{theirs} destroy --stack {platform.Stack}` first")
        {
            Code = "owned-by-other-engine",
        };
    }

    private static string CommandOf(DeploymentEngine engine) => engine == DeploymentEngine.Pulumi ? "pulumi" : "redisinfra";
}
