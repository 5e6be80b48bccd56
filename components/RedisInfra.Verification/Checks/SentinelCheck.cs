using System.Collections.Concurrent;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Checks that all sentinels name the same primary, know each other and the replicas, and have a quorum for a failover.</summary>
/// <remarks>
/// <para>All sentinels report the same running primary, know all nodes, and have their quorum. A follower that they could promote causes a
/// warning.</para>
/// </remarks>
internal sealed class SentinelCheck() : Check("sentinels")
{
    public override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(deployment.Shape.Sentinels > 0, otherwise: "no sentinels are planned");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var named = new ConcurrentDictionary<string, string>(StringComparer.Ordinal);
        var promotable = new ConcurrentBag<string>();
        var problems = await EachAsync(context.Deployment.Sentinels, async sentinel =>
        {
            var master = context.Deployment.SentinelMaster!;
            if (await context.Nodes.SentinelPrimaryAsync(sentinel, Login.Application, master) is not { } address)
                return [$"{sentinel.Name} knows no primary named {master} [primary-unknown]"];
            named[sentinel.Name] = address;
            var rows = await context.Nodes.TableAsync(sentinel, Login.Operator, "SENTINEL", "REPLICAS", master);
            var byPlanned = rows.Select(row => new SentinelReply(row)).ToLookup(replica => context.Deployment.HasDataNodeAt(replica["name"]));
            foreach (var follower in byPlanned[false].Where(IsPromotable))
                promotable.Add(follower["name"]);
            return await CheckSentinelAsync(context, sentinel, master, [.. byPlanned[true]]);
        });

        if (problems.IsEmpty)
            problems = [.. await CheckNamedPrimaryAsync(context, named)];
        return new Finding(
            problems,
            string.Create(
                CultureInfo.InvariantCulture,
                $"{Count(named.Count, "sentinel")} agree on {named.Values.FirstOrDefault()}, quorum {context.Shape.Quorum}"))
        {
            Warning = promotable.IsEmpty ? null : DescribePromotable(promotable),
        };
    }

    private static bool IsPromotable(SentinelReply replica) => replica["flags"] is "slave" && replica.Number("slave-priority") is not 0;

    private static string DescribePromotable(IEnumerable<string> followers) =>
        $"{string.Join(", ", followers.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal))}: not a node of this deployment, "
        + "but the sentinels could promote it. Set `replica-priority 0` on that server [follower-promotable]";

    private static async Task<IEnumerable<string>> CheckSentinelAsync(
        VerificationContext context, RunningNode sentinel, string master, SentinelReply[] replicas)
    {
        var state = await context.Nodes.SentinelMasterAsync(sentinel, master);
        var problems = new List<string>();
        if (!await SeesHealthyPrimaryAsync(context, state))
            problems.Add($"{sentinel.Name} sees the primary as {state["flags"]}");
        problems.AddRange(Compare(sentinel, "other sentinels", state.Number("num-other-sentinels"), context.Shape.Sentinels - 1));
        problems.AddRange(Compare(sentinel, "quorum", state.Number("quorum"), context.Shape.Quorum));
        problems.AddRange(Compare(sentinel, "replicas", replicas.Length, context.Shape.ReplicasPerPrimary));
        problems.AddRange(replicas.Where(r => r["flags"] is not "slave").Select(r => $"{sentinel.Name} sees replica {r["name"]} as {r["flags"]}"));
        problems.AddRange((await QuorumAsync(context.Nodes, sentinel, master)).Select(problem => problem.Message));
        return problems;
    }

    /// <summary>Returns whether a sentinel's reply to <c>SENTINEL MASTER</c> describes a primary that answers it.</summary>
    internal static async Task<bool> SeesHealthyPrimaryAsync(VerificationContext context, SentinelReply state)
    {
        if (state["flags"] is not "master,disconnected")
            return state["flags"] is "master";

        // Redis 8.8 refuses SUBSCRIBE while its store is full. The sentinel still pings it, and can fail over.
        var address = $"{state["ip"]}:{state["port"]}";
        if (context.Deployment.DataNodes.FirstOrDefault(n => n.Address.ToString() == address) is not { } primary)
            return false;
        try
        {
            var errors = InfoReply.Parse(await context.Nodes.TextAsync(primary, Login.Operator, "INFO", "errorstats"));
            return InfoReply.ParseNested(errors["errorstat_OOM"]).Number("count") > 0;
        }
        catch (RedisNodeException)
        {
            return false;
        }
    }

    /// <summary>Reports if the sentinel reaches too few others to fail over.</summary>
    internal static async Task<IEnumerable<StatusProblem>> QuorumAsync(IRedisNodes nodes, RunningNode sentinel, string master)
    {
        try
        {
            await nodes.TextAsync(sentinel, Login.Operator, "SENTINEL", "CKQUORUM", master);
            return [];
        }
        catch (RedisNodeException e) when (e.Refused)
        {
            return [new(
                $"{e.Message}. No failover is possible. Start the missing sentinels, or run the update",
                Code: "no-quorum",
                sentinel.Name)];
        }
    }

    private static IEnumerable<string> Compare(RunningNode sentinel, string what, int? found, int planned) =>
        found == planned ? [] : [string.Create(CultureInfo.InvariantCulture, $"{sentinel.Name} reports {what}: {found}, planned {planned}")];

    private static async Task<IEnumerable<string>> CheckNamedPrimaryAsync(VerificationContext context, ConcurrentDictionary<string, string> named)
    {
        var addresses = named.Values.Distinct(StringComparer.Ordinal).ToArray();
        if (addresses is not [var address])
        {
            var opinions = named.OrderBy(n => n.Key, StringComparer.Ordinal).Select(n => $"{n.Key} names {n.Value}");
            return [$"the sentinels disagree: {string.Join(", ", opinions)} [sentinels-disagree]"];
        }

        var primary = context.Deployment.DataNodes.FirstOrDefault(n => string.Equals(n.Address.ToString(), address, StringComparison.Ordinal));
        if (primary is null)
            return [$"the sentinels name {address}, which is not a node of this deployment [wrong-primary]"];
        return (await context.Nodes.ReplicationAsync(primary)).IsPrimary
            ? []
            : [$"the sentinels name {primary.Name}, which is a replica [wrong-primary]"];
    }
}
