using System.Net.Sockets;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Imports keys into a deployment from another Redis server or from an RDB file.</summary>
internal sealed class ImportRun(RunningDeployment deployment, TimeProvider time)
{
    /// <summary>Whether to convert values whose RDB version the deployment cannot read, as between Redis 8 and Valkey 9. Default: such data is refused.</summary>
    public bool Converts { get; init; }

    /// <summary>Receives each warning, such as what <see cref="LeavesOut"/> has let the run leave out.</summary>
    public Action<string>? Warn { get; init; }

    /// <summary>Receives a line with the current phase and how far it has come, a few times a second and on any thread.</summary>
    public Action<string>? Progress { get; init; }

    /// <summary>Receives a line for each event, such as a failover of the source or the result of a comparison.</summary>
    public Action<string>? Report { get; init; }

    /// <summary>Whether an import from a server follows its writes, and compares all keys meanwhile. A difference fails the import.</summary>
    public bool Compares { get; init; }

    /// <summary>Whether a comparison reads a large key whole if it cannot compare it in parts. Default: such a key fails it.</summary>
    public bool ComparesLargeKeys { get; init; }

    /// <summary>What the run may leave out. Default: a run that cannot copy or compare everything fails.</summary>
    public DataParts LeavesOut { get; init; }

    /// <summary>
    /// If set, an import from a server follows its writes until this returns true. It then compares all keys, makes the source reject
    /// writes, and copies the last one. If the import fails, the source takes writes again.
    /// </summary>
    public Func<bool>? CutsOverWhen { get; init; }

    /// <param name="path">A file such as <c>dump.rdb</c>.</param>
    /// <param name="empties">Whether the deployment's existing keys and function libraries may be deleted first.</param>
    /// <param name="report">Called periodically with the number of keys written.</param>
    /// <exception cref="BackupException">The file is not a valid RDB file, or the deployment cannot accept it. This is checked before anything changes.</exception>
    public Task<KeyTally> FromFileAsync(string path, bool empties, Action<long> report, CancellationToken stop) =>
        FromFilesAsync([path], empties, report, stop);

    /// <summary>Imports one RDB file for each shard, as one load. A key in two files is refused.</summary>
    internal async Task<KeyTally> FromFilesAsync(IReadOnlyList<string> paths, bool empties, Action<long> report, CancellationToken stop)
    {
        using var source = new RdbFileSource(paths);
        try
        {
            Progress?.Invoke("verifying the file");
            await Task.Run(() => source.Verify(stop), stop);
            if (source.MissingShard is { } finding)
                new Omission(DataParts.Shards, finding, "Pass the files of all shards", "[shard-missing]").RequireConsent(source.Label, LeavesOut, Warn);
            return await new KeyLoader(deployment, source, empties, Converts, time) { LeavesOut = LeavesOut, Warn = Warn, Progress = Progress }.RunAsync(report, stop);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException or NotSupportedException)
        {
            throw new BackupException($"{source.Label}: {e.Message}", e);
        }
    }

    /// <summary>Imports a snapshot of each source primary, as a new replica would. If the source refuses, as managed services do, copies key by key.</summary>
    /// <param name="follows">
    /// If set, the source's later writes are copied too, until it has had no writes for ten seconds and its applications have disconnected.
    /// Called when the initial copy is complete.
    /// </param>
    public async Task<KeyTally> FromServerAsync(ImportSource source, bool empties, Action<long> report, CancellationToken stop, Action? follows = null)
    {
        var isLive = follows is not null || Compares || CutsOverWhen is not null;
        return await WithSourceAsync(source, isLive, async running =>
        {
            await CheckDatabasesAsync(running);
            running.WarnOf(running.Memory.DescribeBacklog());
            var import = new ServerImport(running, deployment, this, report, time);
            return await (isLive ? import.FollowAsync(empties, follows, stop) : import.CopyAsync(empties, stop));
        }, stop);
    }

    /// <summary>Compares the keys, types, values, expiry times and function libraries of the deployment and a source, and changes neither.</summary>
    /// <returns>The number of the source's keys.</returns>
    /// <exception cref="BackupException">Keys differ, or could not be compared. The message lists the first of them.</exception>
    public Task<long> CompareAsync(ImportSource source, CancellationToken stop) => WithSourceAsync(source, watches: true, async running =>
    {
        var keys = 0L;
        try
        {
            await using var writer = await KeyWriter.ConnectAsync(deployment, time);
            await SourceGuards.CheckAsync(running, deployment.Name, writer);
            var target = await TargetFacts.ReadAsync(deployment, writer.Primaries);
            await running.RetryAsync(() => LibraryComparison.RunAsync(running, target), stop);
            await running.RetryAsync(async () => keys = await new DataComparison(running, writer, target, this, time).RunAsync(stop), stop);
            running.RequireAllReplicas();
            return keys;
        }
        catch (Exception e) when (RedisFailure.Is(e, stop))
        {
            throw new BackupException($"{deployment.Name}: {RedisFailure.ReasonOf(e)}", e);
        }
    }, stop);

    /// <summary>Runs only an import's check of the source's clients, and changes nothing.</summary>
    internal Task<bool> CheckClientsAsync(ImportSource source, CancellationToken stop) => WithSourceAsync(source, watches: false, async running =>
    {
        try
        {
            await using var writer = await KeyWriter.ConnectAsync(deployment, time);
            await ClientCheck.RunAsync(running, deployment, writer, this, isAlone: true, time, stop);
            return true;
        }
        catch (Exception e) when (RedisFailure.Is(e, stop))
        {
            throw new BackupException($"{deployment.Name}: {RedisFailure.ReasonOf(e)}", e);
        }
    }, stop);

    private async Task CheckDatabasesAsync(SourceDeployment running)
    {
        var source = running.Settings;
        if (source.Database > 0)
            Warn?.Invoke($"{source.Address}: the keys of database {source.Database} go to database 0, which the deployment's connection strings use [database-renumbered]");
        if (string.Join(", ", await running.Scan.ListSkippedDatabasesAsync()) is not { Length: > 0 } skipped)
            return;
        if (CutsOverWhen is not null)
        {
            throw new BackupException(
                $"{source.Address}: a cut-over would also stop the writes to database {skipped}, which is not imported. "
                + "Remove the database number from the URL, or import with --follow [cut-over-refused]");
        }

        Warn?.Invoke($"{source.Address}: the keys in database {skipped} are not imported. To import all databases, remove the database number from the URL [databases-skipped]");
    }

    private async Task<T> WithSourceAsync<T>(ImportSource source, bool watches, Func<SourceDeployment, Task<T>> work, CancellationToken stop)
    {
        try
        {
            source = await new FirstContact(source, time).CheckAsync().WaitAsync(stop);
            await using var running = new SourceDeployment(source, time) { LeavesOut = LeavesOut, Report = Report, Warn = Warn };
            await running.OpenAsync(watches);
            running.WarnOf(running.Memory.DescribeHiddenLimit());
            try
            {
                return await work(running);
            }
            finally
            {
                await running.ReportLossesAsync();
            }
        }
        catch (Exception e) when (RedisFailure.Is(e, stop) || e is IOException or SocketException or InvalidDataException or NotSupportedException)
        {
            throw new BackupException($"{source.Address}: {RedisFailure.ReasonOf(e)}", e);
        }
    }
}
