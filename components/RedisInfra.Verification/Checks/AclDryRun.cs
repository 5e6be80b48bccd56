using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Asks a node whether a user may run a command. Unlike a real attempt, this leaves no denial under the user's name in <c>ACL LOG</c>.</summary>
internal static class AclDryRun
{
    public static async Task<bool> AllowsAsync(IRedisNodes nodes, RunningNode node, string user, string[] command)
    {
        var answer = await nodes.TextAsync(node, Login.Operator, ["ACL", "DRYRUN", user, .. command]);
        // Only a permission error means that the command is denied. Errors about its arguments do not matter.
        return !answer.Contains("has no permissions", StringComparison.OrdinalIgnoreCase);
    }
}
