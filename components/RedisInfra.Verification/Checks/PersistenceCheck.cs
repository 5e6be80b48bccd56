using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Checks that the AOF and snapshots are configured as planned, and that the last writes to disk succeeded. Warns while quarantined files
/// remain. If a node's data directory is on another machine, the warning relies on what the node found at its start.
/// </summary>
/// <remarks>
/// <para>The planned persistence mode is active, and the last write to disk succeeded.</para>
/// </remarks>
internal sealed class PersistenceCheck() : Check("persistence")
{
    private static readonly string[] s_statuses =
        ["rdb_last_bgsave_status", "aof_last_bgrewrite_status", "aof_last_write_status"];

    public override Applicability ApplicabilityTo(RunningDeployment deployment) => Applicability.OnlyIf(
        deployment.DataNodes.Any(n => Planned(n, "appendonly") is not null || Planned(n, "save") is not null),
        otherwise: "the plan has no persistence settings");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var nodes = context.Deployment.DataNodes.ToArray();
        var problems = await EachAsync(nodes, async node =>
        {
            var info = InfoReply.Parse(await context.Nodes.TextAsync(node, Login.Operator, "INFO", "persistence"));
            var save = await context.Nodes.ListAsync(node, Login.Operator, "CONFIG", "GET", "save");
            return FindNodeProblems(node, info, save is [_, var schedule] ? schedule : "");
        });
        var finding = new Finding(problems, Summary(nodes[0]));
        var quarantined = await FindQuarantinedFilesAsync(context, nodes);
        if (quarantined.Count == 0)
            return finding;
        return finding with
        {
            Warning = "damaged files, or a second primary's data, were quarantined; "
                + $"remove them when you no longer need them: {string.Join(", ", quarantined)}",
        };
    }

    /// <summary>Lists the places that hold quarantined files.</summary>
    private static async Task<List<string>> FindQuarantinedFilesAsync(VerificationContext context, RunningNode[] nodes)
    {
        var places = nodes
            .Where(node => Directory.Exists(node.Data))
            .SelectMany(node => Directory.EnumerateDirectories(node.Data!, "damaged-*"))
            .Order(StringComparer.Ordinal)
            .ToList();

        var remoteNodes = nodes.Where(node => !Directory.Exists(node.Data)).ToList();
        var reports = await Task.WhenAll(remoteNodes.Select(node => ReportsQuarantinedFilesAsync(context, node)));
        foreach (var (node, hasFiles) in remoteNodes.Zip(reports))
        {
            var directory = node.Data ?? $"the volume of {node.Name}";
            if (hasFiles)
                places.Add($"{directory}, damaged-* (as seen when the node started; this warning remains until its next start)");
        }

        return places;
    }

    /// <summary>Returns whether the node's process title says that it started beside quarantined files.</summary>
    private static async Task<bool> ReportsQuarantinedFilesAsync(VerificationContext context, RunningNode node) =>
        await ProcessTitle.ReadAsync(context.Nodes, node) is { } title && title.Text.Contains(" beside damaged files", StringComparison.Ordinal);

    private static IEnumerable<string> FindNodeProblems(RunningNode node, InfoReply info, string save)
    {
        if (info["loading"] is not "0")
            yield return $"{node.Name} is still loading its data [loading]";
        if (Planned(node, "appendonly") is { } appendOnly)
        {
            var isOn = info["aof_enabled"] is "1";
            var shouldBeOn = appendOnly is "yes";
            if (isOn != shouldBeOn)
                yield return $"{node.Name}: the append-only file is {(isOn ? "on" : "off")}, planned {(shouldBeOn ? "on" : "off")} [aof-differs]";
        }

        if (Planned(node, "save") is { } planned && !string.Equals(save, planned, StringComparison.Ordinal))
            yield return $"{node.Name}: the snapshot schedule is \"{save}\", planned \"{planned}\" [save-differs]";
        foreach (var failed in FailedSaves(node, info))
            yield return failed.Message;
    }

    /// <summary>Lists the kinds of write to disk whose last attempt failed.</summary>
    internal static IEnumerable<StatusProblem> FailedSaves(RunningNode node, InfoReply info) => s_statuses
        .Where(status => info[status] is not ("ok" or ""))
        .Select(status => new StatusProblem($"{status} is {info[status]}", Code: "save-failed").On(node.Name));

    private static string Summary(RunningNode node)
    {
        var hasAof = Planned(node, "appendonly") is "yes";
        var hasSnapshots = Planned(node, "save") is { Length: > 0 };
        return (hasAof, hasSnapshots) switch
        {
            (true, true) => "append-only file and snapshots, as planned",
            (true, false) => "append-only file, as planned",
            (false, true) => "snapshots, as planned",
            _ => "no persistence, as planned",
        };
    }

    private static string? Planned(RunningNode node, string directive) => node.Configuration.GetValueOrDefault(directive);
}
