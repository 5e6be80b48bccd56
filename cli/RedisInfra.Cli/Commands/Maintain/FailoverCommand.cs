using System.CommandLine;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra failover</c>: promotes replicas by hand.</summary>
internal static class FailoverCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var choice = new NodeChoice("The replica to promote. If its primary runs, they switch over without losing a write");
        var yes = new Option<bool>("--yes", "-y") { Description = "Do not ask for confirmation. Required without a terminal" };
        var command = new Command("failover", "Replace each lost primary by its best replica. Shows what may be lost, and asks first") { yes };
        choice.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (session, stack) = await common.FindAsync(parsed, services, stop);
            var chosen = choice.Read(parsed, stack);
            var wanted = choice.NamesNode(parsed) ? chosen[0].Nodes[0] : null;
            var deployments = ChooseDeployments([.. chosen.Select(c => c.Deployment)]);
            if (wanted is { Kind: NodeKind.Sentinel })
                throw CommandException.Usage("no-candidate", $"--node {wanted.Name}: is a sentinel. Name the replica to promote");

            await using var held = await stack.LockAsync(deployments, stop);
            var failovers = deployments.ConvertAll(deployment => new ManualFailover(deployment, wanted, services.Time));
            try
            {
                await RunAsync(session, failovers, wanted, parsed.GetValue(yes), held.Stop);
            }
            finally
            {
                foreach (var problem in failovers.SelectMany(failover => failover.Problems))
                    session.Error(problem);
            }

            return failovers.Exists(failover => failover.Problems.Count > 0) ? ExitCodes.Failed : ExitCodes.Done;
        });
        return command;
    }

    /// <summary>Leaves out managed services and deployments without replicas, and refuses them if nothing else remains.</summary>
    private static List<RunningDeployment> ChooseDeployments(List<RunningDeployment> chosen)
    {
        var replicated = chosen.FindAll(deployment => deployment is { Service: null, Shape.ReplicasPerPrimary: > 0 });
        PlatformSupport.Require(DayTwoOperation.Failover, replicated.Count > 0 ? replicated : chosen);
        if (replicated.Count > 0)
            return replicated;
        var names = string.Join(", ", chosen.Select(deployment => deployment.Name));
        throw CommandException.Usage("no-candidate", $"{names}: there is no replica to promote. Run the update to start a stopped node");
    }

    private static async Task RunAsync(
        Session session, List<ManualFailover> failovers, RunningNode? wanted, bool isConfirmed, CancellationToken stop)
    {
        var view = session.CreateView(json: false);
        var plans = await view.WhileAsync(
            "looking for the primaries", () => Task.WhenAll(failovers.Select(failover => failover.PlanAsync(stop))));
        var steps = plans.SelectMany(plan => plan).ToList();
        if (steps.Count == 0)
        {
            if (failovers.TrueForAll(failover => failover.Problems.Count == 0))
                session.Output.WriteLine(DescribeNoChange(wanted));
            return;
        }

        foreach (var line in steps.SelectMany(step => step.Describe()))
            session.Output.WriteLine(line);
        if (!isConfirmed)
            RequireConsent(session.Services.Terminal);
        await Task.WhenAll(failovers.Zip(plans, (failover, plan) => failover.RunAsync(plan, session.Output.WriteLine, stop)));
        if (steps.Exists(step => step.IsForced))
            session.Output.WriteLine("Next, replace the lost nodes: docs/how-to/troubleshooting.md#manual-failover");
    }

    private static string DescribeNoChange(RunningNode? wanted) => wanted is null
        ? "No primary needs to be replaced. To switch over, name a replica with --node"
        : $"{wanted.Name} is already the primary. To switch over, name a replica with --node";

    private static void RequireConsent(Terminal terminal)
    {
        if (terminal.AskYesNo("Continue?"))
            return;
        var reason = terminal.Interactive ? "not confirmed" : "cannot ask for confirmation without a terminal; pass --yes";
        throw CommandException.Failed("not-confirmed", $"{reason}. Nothing was changed");
    }
}
