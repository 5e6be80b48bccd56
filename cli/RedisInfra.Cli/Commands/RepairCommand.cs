using System.CommandLine;
using System.Globalization;
using RedisInfra.Cli.Verifying;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra repair</c>: what heals without loss <c>up</c> heals by itself; the rest takes a person's word.</summary>
internal static class RepairCommand
{
    private static readonly TimeSpan s_reading = TimeSpan.FromMinutes(10);

    // What an interrupted move of slots can leave behind. A failover may have erased the marks of an open slot.
    private static readonly string[] s_slotCodes = ["[slot-open]", "[cluster-down]", "[slots-uncovered]", "[primary-count]", "[node-count]"];

    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var choice = new NodeChoice();
        var accept = new Option<bool>("--accept-loss") { Description = "Start the nodes with the data that is still readable. The damaged files are quarantined" };
        var command = new Command("repair", "Show nodes with damaged data files that no other node can repair, and what would be lost") { accept };
        choice.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var stack = await common.FindAsync(parsed, services, stop);
            return await RunAsync(stack, choice.Read(parsed, stack), parsed.GetValue(accept), stop);
        });
        return command;
    }

    private static async Task<int> RunAsync(
        DeployedStack stack, IReadOnlyList<(RunningDeployment Deployment, IReadOnlyList<RunningNode> Nodes)> chosen, bool accept, CancellationToken stop)
    {
        PlatformSupport.Require(DayTwoOperation.Repair, chosen.Select(c => c.Deployment));
        var session = stack.Session;
        using var store = stack.Source == StackSource.Embedded ? session.Open(session.Read().Salt) : null;
        using var held = store is null ? stack.Lock() : null;
        var recorded = await KeyRecords.ReadAsync(store?.State ?? stack.State, chosen.Select(c => c.Deployment));
        var (output, damaged, unfinished) = (session.Services.Terminal.Out, 0, false);
        foreach (var (deployment, nodes) in chosen)
        {
            var then = recorded.GetValueOrDefault(deployment.Name);
            var status = await session.Services.Status(deployment);
            var found = await DamageAsync(session, status, nodes, stop);
            if (found.Count == 0 && status.Problems.Where(IsAboutSlots).ToList() is { Count: > 0 } problems)
            {
                unfinished = true;
                problems.ForEach(problem => output.WriteLine($"{deployment.Name}: {problem}"));
                output.WriteLine($"{deployment.Name}: no data file is damaged, but the slots are not as planned. Run the update, which finishes or rolls back an interrupted move [slots-need-update]");
            }

            damaged += found.Count;
            foreach (var (node, damage) in found)
            {
                output.WriteLine($"{node.Name}: {damage}{Known(then, node)}");
                if (accept && await new ShellCommands(session.Services.Time).RunAsync(node.Control!.AcceptLoss!, s_reading, stop) is { } failed)
                    throw CliException.Failed("repair-failed", $"{node.Name}: {failed}");
            }

            if (accept && found.Count > 0 && await new Verifier(session.Services.Time).CountAsync(deployment, settles: true, stop) is { } now)
            {
                recorded = recorded.SetItem(deployment.Name, KeyCounts.Merge(then, now)!);
                if (PlatformAccess.Of(deployment) is { } access)
                    await access.UpdateRecordAsync(record => record is null ? null : record with { Keys = recorded[deployment.Name] });
                output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{deployment.Name}: continues with {now.Keys:#,0} keys"));
            }
        }

        if (accept && damaged > 0)
            store?.SetCounts(KeyRecords.Write(recorded));
        if (damaged == 0 && !unfinished)
            output.WriteLine("Nothing is damaged [nothing-damaged]");
        else if (damaged > 0 && !accept)
            output.WriteLine("Another node or a backup (`redisinfra backups`) may still have the data. To continue with only the readable data, run: redisinfra repair --accept-loss");
        return (damaged == 0 || accept) && !unfinished ? ExitCodes.Done : ExitCodes.Failed;
    }

    private static bool IsAboutSlots(string problem) => s_slotCodes.Any(code => problem.EndsWith(code, StringComparison.Ordinal));

    // A node that serves has read its files: only who is silent is asked what is wrong with them, for looking reads all of them.
    private static async Task<IReadOnlyList<(RunningNode Node, string Damage)>> DamageAsync(
        Session session, DeploymentStatus status, IReadOnlyList<RunningNode> nodes, CancellationToken stop)
    {
        var silent = status.Nodes.Where(n => n.Role is null).Select(n => n.Name).ToHashSet(StringComparer.Ordinal);
        var found = new List<(RunningNode, string)>();
        foreach (var node in nodes.Where(n => n is { Kind: NodeKind.Data, Control.Damage: not null } && silent.Contains(n.Name)))
        {
            var (damage, _) = await new ShellCommands(session.Services.Time).ReadAsync(node.Control!.Damage!, s_reading, stop);
            if (damage.Trim() is { Length: > 0 } words)
                found.Add((node, words));
        }

        return found;
    }

    private static string Known(KeyCensus? then, RunningNode node) => then?.Shards.GetValueOrDefault(node.Shard ?? 0) is { } count
        ? string.Create(CultureInfo.InvariantCulture, $"; its shard had {count.Keys:#,0} keys when it was last counted, {then.At:u}")
        : "";
}
