using System.CommandLine;
using RedisInfra.Engine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra revoke</c>: ends a user's leaked password on every node, and closes the connections that may have used it.</summary>
internal static class RevokeCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions { NeedsStackName = true };
        var user = new Option<string>("--user")
        {
            Description = "Whose password to revoke: default, one from auth.users, operator, replication or monitor",
            HelpName = "NAME",
            Required = true,
        };
        var deployment = new Option<string?>("--deployment") { Description = "The user's deployment, if several have such a user", HelpName = "NAME" };
        const string Summary = "Revoke a leaked password for good, and close its user's connections. A generated password is replaced. "
            + "If you supply the password, first store a new one in the stack file or in your Secret";
        var command = new Command("revoke", Summary) { user, deployment };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (session, finder) = await common.OpenAsync(parsed, services, stop);
            var isRevoked = await RevocationRun.RunAsync(session, finder, parsed.GetValue(deployment), parsed.GetRequiredValue(user), stop);
            return isRevoked ? ExitCodes.Done : ExitCodes.Failed;
        });
        return command;
    }
}
