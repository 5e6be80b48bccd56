using System.CommandLine;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine.State;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra restart</c></summary>
internal static class RestartCommand
{
    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(500);

    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var choice = new NodeChoice();
        var command = new Command("restart", "Restart nodes one at a time while clients keep working. Primaries restart last, after a switchover");
        choice.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var session = common.Open(parsed, services);
            var chosen = await choice.ReadAsync(parsed, session, stop);
            using var held = StackLock.Take(session.Paths);
            foreach (var (deployment, nodes) in chosen)
                await RestartAsync(session, deployment, nodes, stop);
            return ExitCodes.Done;
        });
        return command;
    }

    private static async Task RestartAsync(Session session, RunningDeployment deployment, IReadOnlyList<RunningNode> nodes, CancellationToken stop)
    {
        if (nodes.FirstOrDefault(n => n.Control is null) is { } foreign)
            throw CliException.Usage("unsupported-on-platform", $"{foreign.Name}: can't restart nodes on platform `{deployment.Platform}`. Use its own tool, such as `kubectl rollout restart`");
        var view = session.View(json: false);
        foreach (var node in (await WellAsync(session, deployment, stop)).Nodes.OrderBy(n => n.Role == NodeRole.Primary).Select(n => nodes.FirstOrDefault(c => c.Name == n.Name)).OfType<RunningNode>())
        {
            var began = session.Services.Time.GetTimestamp();
            var failed = await view.WhileAsync($"restarting {node.Name}", () => new ShellCommands(session.Services.Time).RunAsync(node.Control!.Restart, PatienceWith(deployment), stop));
            if (failed is not null)
                throw CliException.Failed("restart-failed", $"{node.Name}: {failed}. If the node is down, run `redisinfra up` to start it");
            await view.WhileAsync($"restarting {node.Name}", () => WellAsync(session, deployment, stop));
            view.Say($"restarted {node.Name} in {Words.Of(session.Services.Time.GetElapsedTime(began))}");
        }

        if (await session.Services.HandBack(deployment) is { } astray)
            throw CliException.Failed("wrong-primary", $"{deployment.Name}: {astray}. Run `redisinfra up` to switch back to the planned primary");
    }

    /// <summary>A node saves what it holds before it stops, and loads it again.</summary>
    private static TimeSpan PatienceWith(RunningDeployment deployment) => s_patience + deployment.Shape.Stop;

    /// <summary>Of a deployment that lacks a node none more is taken away.</summary>
    private static async Task<DeploymentStatus> WellAsync(Session session, RunningDeployment deployment, CancellationToken stop)
    {
        var began = session.Services.Time.GetTimestamp();
        while (true)
        {
            var status = await session.Services.Status(deployment);
            if (status.Problems.IsEmpty)
                return status;
            if (session.Services.Time.GetElapsedTime(began) > PatienceWith(deployment))
                throw CliException.Failed("deployment-unhealthy", $"{deployment.Name}: {string.Join("; ", status.Problems)}. No further node was stopped. Run `redisinfra up` to repair the deployment");
            await Task.Delay(s_pause, session.Services.Time, stop);
        }
    }
}
