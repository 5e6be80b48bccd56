using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Names the source's clients that will get <c>CROSSSLOT</c>, <c>MOVED</c> or a refused <c>SELECT</c> from the deployment. It writes nothing.</summary>
internal sealed class ClientCheck(SourceDeployment source, TargetLimits limits, ImportRun run, TimeProvider time)
{
    private string Name => limits.Deployment.Name;

    private bool IsFromCluster => source.Primaries[0].ServerType == ServerType.Cluster;

    /// <summary>Whether hash slots are new to the clients. A cluster already refuses what another cluster would.</summary>
    private bool AddsSlots => limits.HasSlots && !IsFromCluster;

    /// <param name="isAlone">Whether the check is all that the user asked for. It then also fails if it could not observe the clients.</param>
    /// <exception cref="BackupException">A client will fail, and the user has not left it out.</exception>
    public static async Task RunAsync(
        SourceDeployment source, RunningDeployment deployment, KeyWriter writer, ImportRun run, bool isAlone, TimeProvider time, CancellationToken stop)
    {
        var target = await TargetFacts.ReadAsync(deployment, writer.Primaries);
        var limits = new TargetLimits(deployment, target.Databases, target.IsCluster ? target.Shards.Count : 0);
        await new ClientCheck(source, limits, run, time).RunAsync(target.Shards[0].Server, isAlone, stop);
    }

    private static DataParts PartOf(ClientFinding finding) => finding.Problem switch
    {
        ClientProblem.CrossSlot => DataParts.CrossslotClients,
        ClientProblem.Moved => DataParts.MovedClients,
        _ => DataParts.SelectClients,
    };

    private async Task RunAsync(IServer target, bool isAlone, CancellationToken stop)
    {
        using var observer = new ClientObserver(source, time);
        if (IsFromCluster && limits.ClusterShards == 0)
            run.Warn?.Invoke($"{Name}: is no cluster, unlike the source, so clients in cluster mode cannot connect. Switch them to a single server [clients-may-break]");
        if (IsFromCluster && source.Primaries.Count == 1 && limits.ClusterShards > 1)
            observer.Gaps.Add("a cluster with one primary sends no MOVED, so it does not show which clients follow one");

        // The statistics come first, so that they do not count our own SELECT.
        var statistics = await observer.ReadStatisticsAsync();
        var lacksDatabase = source.Settings.Database is { } only ? only >= limits.Databases : await observer.MayHaveDatabaseAsync(limits.Databases);
        string? refusal = null;
        if (AddsSlots || lacksDatabase)
            refusal = await ObserveAsync(observer, target, statistics, stop);
        else if (isAlone)
            run.Report?.Invoke($"{Name} has no limit on databases or hash slots that the source lacks");

        var gaps = observer.Gaps.Count == 0 ? null
            : $"{source.Settings.Address}: not all clients were checked against {Name}: {string.Join("; ", observer.Gaps)}. "
                + $"Test the applications against {Name} before you switch [clients-unchecked]";
        if (isAlone)
            refusal ??= gaps;
        if (gaps is not null && gaps != refusal)
            run.Warn?.Invoke(gaps);
        if (refusal is not null)
            throw new BackupException(refusal);
    }

    private static string Summarize(ClientObservation observation, List<string> unseen)
    {
        var summary = string.Create(CultureInfo.InvariantCulture,
            $"checked the source's clients (connections: {observation.Connections:#,0}, sampled commands: {observation.Traffic.Commands:#,0})");
        return unseen.Count == 0 ? summary : $"{summary}. The source has also run {string.Join(", ", unseen)}, which fail if their keys are in several hash slots";
    }

    private async Task<CommandTable> ReadTableAsync(IServer target, ClientObserver observer)
    {
        try
        {
            return AddsSlots ? await CommandTable.ReadAsync(target) : new();
        }
        catch (RedisServerException)
        {
            observer.Gaps.Add($"{Name} refuses COMMAND, so the keys of most commands are not known");
            return new();
        }
    }

    /// <summary>Returns the reason to refuse the import, or null.</summary>
    private async Task<string?> ObserveAsync(ClientObserver observer, IServer target, InfoReply statistics, CancellationToken stop)
    {
        var observation = new ClientObservation(limits, await ReadTableAsync(target, observer), source.Settings.Database);
        await observer.ListAsync(observation);
        // Only a sample shows the database of a client that connects for each request.
        var mayHaveSelected = !statistics.Names.Any() || statistics["cmdstat_select"].Length > 0;
        var wasSampled = false;
        if (AddsSlots || (mayHaveSelected && !IsFromCluster && source.Settings.Database is null))
        {
            run.Progress?.Invoke("sampling the commands of the source's clients");
            wasSampled = await observer.SampleAsync(observation, stop);
            await observer.ListAsync(observation);
        }

        run.Report?.Invoke(Summarize(observation, AddsSlots ? observation.ListUnseenCommands(statistics) : []));
        return Judge(observation.Judge(wasSampled), observation);
    }

    private string? Judge(List<ClientFinding> findings, ClientObservation observation)
    {
        string Describe(string verb, List<ClientFinding> some) =>
            $"{Name}: these clients of the source {verb} fail after the move:{ClientReport.Of(some, observation.ConnectionAt)}\n"
            + $"Change the clients, or the deployment. {limits.AdviseOn(findings)}";

        if (findings.FindAll(finding => !finding.IsProved) is [_, ..] suspected)
            run.Warn?.Invoke($"{Describe("may", suspected)} [clients-may-break]");
        if (findings.FindAll(finding => finding.IsProved) is not [_, ..] proved)
            return null;
        var parts = proved.Aggregate(DataParts.None, (all, finding) => all | PartOf(finding)) & ~run.LeavesOut;
        if (parts != DataParts.None)
            return $"{Describe("will", proved)} To import anyway, add {LeaveOut.OptionsFor(parts)} [clients-will-break]";
        run.Warn?.Invoke($"{Describe("will", proved)} [clients-will-break]");
        return null;
    }
}
