using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Chooses the user of a drill's clients.</summary>
internal static class DrillUser
{
    private const string Key = "redisinfra:drill";

    private static readonly string[][] s_commands = [["SETRANGE", Key, "0", "1"], ["GETRANGE", Key, "0", "0"], ["EXPIRE", Key, "1"]];

    /// <summary>Returns the deployment with the operator's login if <c>auth.disabledCommands</c> lists a command of the drills.</summary>
    public static async Task<RunningDeployment> ApplyAsync(RunningDeployment deployment, TimeProvider time)
    {
        if (deployment.OperatorPassword is not { } password)
            return deployment;
        using var nodes = new RedisNodes(deployment, time);
        Task<string> DryRunAsync(string[] command) =>
            nodes.TextAsync(deployment.PlannedPrimary, Login.Operator, ["ACL", "DRYRUN", AclUsers.Application, .. command]);

        try
        {
            var replies = await Task.WhenAll(s_commands.Select(DryRunAsync));
            var isAllowed = Array.TrueForAll(replies, reply => reply == "OK");
            return isAllowed ? deployment : deployment with { User = AclUsers.Operator, Password = password };
        }
        catch (RedisNodeException)
        {
            return deployment; // the drill's first check reports that node
        }
    }
}
