using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Stops a source's writes for a cut-over. One fence serves all attempts of an import, each of which ends with a release.</summary>
/// <remarks>
/// Writes are first paused, which ends by itself if this process dies. A pause cannot last, because it also blocks the sentinels,
/// so the last step makes the nodes reject writes.
/// </remarks>
internal sealed class SourceFence(ImportSource source, Action<string>? warn, TimeProvider time)
{
    private const string Replicas = "min-replicas-to-write";
    private const string MaxLag = "min-replicas-max-lag";
    private const string TooManyReplicas = "1000000";
    private const string PauseMilliseconds = "10000";

    /// <summary>In earlier versions, scripts ignore <c>min-replicas-to-write</c>.</summary>
    private static readonly Version s_oldestVersion = new(6, 2, 7);

    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(250);

    private readonly List<SourceNode> _opened = [];
    private readonly List<FencedNode> _nodes = [];

    /// <summary>The nodes that any attempt has closed. A node can restart with the fence's values, if a sentinel has saved them.</summary>
    private readonly Dictionary<NodeAddress, FencedNode> _closedBefore = [];
    private long? _pausedAt;
    private bool _mustReopen;

    public TimeSpan StoppedFor => time.GetElapsedTime(_pausedAt!.Value);

    /// <summary>The commands that let the source take writes again.</summary>
    public string Undo => UndoOf(_nodes);

    /// <summary>Connects to the primaries and their replicas, and tests the commands with values that change nothing.</summary>
    /// <returns>The listed replicas that cannot be stopped.</returns>
    public async Task<List<NodeAddress>> PrepareAsync(IEnumerable<NodeAddress> primaries)
    {
        try
        {
            var unreachable = new List<NodeAddress>();
            foreach (var primary in primaries)
                unreachable.AddRange(await PrepareShardAsync(Open(primary)));
            return unreachable;
        }
        catch (RefusedException e) when (e.Message.Split(' ')[0] is not ("BUSY" or "LOADING"))
        {
            throw Unsupported($"it needs CLIENT PAUSE WRITE, CLIENT LIST, CONFIG and INFO, but the source answers: {e.Message.Trim()}");
        }
    }

    public Task PauseAsync()
    {
        _pausedAt = time.GetTimestamp();
        return Task.WhenAll(_nodes.Where(node => node.IsPrimary).Select(node => node.Node.AskAsync("CLIENT", "PAUSE", PauseMilliseconds, "WRITE")));
    }

    /// <summary>Makes the primaries reject writes, and also the replicas, in case one is promoted later.</summary>
    public Task RejectWritesAsync()
    {
        _mustReopen = true;
        _nodes.ForEach(node => _closedBefore[node.Node.Address] = node);
        // A lag of 0 turns the check off.
        return Task.WhenAll(_nodes.Select(node => ConfigureAsync(node.Node, TooManyReplicas, node.Lag is "0" ? "10" : node.Lag)));
    }

    public void Keep() => _mustReopen = false;

    /// <summary>Ends the pause. Unless <see cref="Keep"/> was called, it also lets the source take writes again.</summary>
    /// <param name="cause">Why the attempt has failed, or null.</param>
    /// <exception cref="BackupException">A node may still reject writes.</exception>
    public async Task ReleaseAsync(Exception? cause = null)
    {
        var reopened = await Task.WhenAll(_nodes.Select(TryReleaseAsync));
        var closed = _nodes.Where((_, index) => !reopened[index]).ToList();
        _opened.ForEach(node => node.Dispose());
        _opened.Clear();
        _nodes.Clear();
        (_pausedAt, _mustReopen) = (null, false);
        if (closed.Count == 0)
            return;
        throw new BackupException(
            $"{source.Address}: the cut-over failed ({cause?.Message}), and the source may still reject writes. "
            + $"Run {UndoOf(closed)} [source-still-stopped]");
    }

    private static string UndoOf(IEnumerable<FencedNode> nodes) => string.Join("; ", nodes
        .GroupBy(node => node.Undo, node => node.Node.Address, StringComparer.Ordinal)
        .Select(same => $"{same.Key} on {string.Join(", ", same)}"));

    /// <summary>Restores a node's own values. Returns null, or why that failed.</summary>
    private static async Task<string?> TryReopenAsync(FencedNode node)
    {
        try
        {
            await ConfigureAsync(node.Node, node.Required, node.Lag);
            return null;
        }
        catch (IOException e)
        {
            return e.Message;
        }
    }

    private static async Task ConfigureAsync(SourceNode node, string replicas, string lag)
    {
        await node.AskAsync("CONFIG", "SET", Replicas, replicas);
        await node.AskAsync("CONFIG", "SET", MaxLag, lag);
    }

    private static async Task<string> ReadAsync(SourceNode node, string directive) =>
        await node.AskAsync("CONFIG", "GET", directive) is object?[] and [_, var value]
            ? RespReader.TextOf(value)
            : throw new RefusedException($"no value for {directive}");

    private async Task<List<NodeAddress>> PrepareShardAsync(SourceNode primary)
    {
        await RequireVersionAsync(primary);
        if (RespReader.TextOf(await primary.AskAsync("CLIENT", "LIST")).Contains(" name=redisinfra-monitor", StringComparison.Ordinal))
            throw Unsupported("RedisInfra runs the source, and its nodes would take writes again by themselves");
        await primary.AskAsync("CLIENT", "PAUSE", "0", "WRITE");
        await AddAsync(primary, isPrimary: true);
        var info = InfoReply.Parse(RespReader.TextOf(await primary.AskAsync("INFO", "replication")));
        var unreachable = new List<NodeAddress>();
        foreach (var replica in PrimaryFinder.ReplicasIn(info).Select(Open))
        {
            var replicaInfo = await replica.TryReadReplicationAsync();
            if (replicaInfo is not null && PrimaryFinder.DescribeRival(primary.Address, info, replica.Address, replicaInfo) is { } doubt)
                throw new IOException(doubt);
            // Behind a tunnel, a replica's address can lead to an unrelated server.
            if (replicaInfo?["master_replid"] != info["master_replid"])
            {
                unreachable.Add(replica.Address);
                continue;
            }

            await RequireVersionAsync(replica);
            await AddAsync(replica, isPrimary: false);
        }

        return unreachable;
    }

    private async Task RequireVersionAsync(SourceNode node)
    {
        var version = ServerVersion.Of(InfoReply.Parse(RespReader.TextOf(await node.AskAsync("INFO", "server"))));
        if (version.Number < s_oldestVersion)
            throw Unsupported($"{node.Address} runs {version}, and the writes of scripts can be stopped only since Redis {s_oldestVersion}");
    }

    private async Task AddAsync(SourceNode node, bool isPrimary)
    {
        var fenced = new FencedNode(node, isPrimary, await ReadAsync(node, Replicas), await ReadAsync(node, MaxLag));
        if (fenced.Required is TooManyReplicas && _closedBefore.TryGetValue(node.Address, out var before))
            fenced = fenced with { Required = before.Required, Lag = before.Lag };
        await ConfigureAsync(node, fenced.Required, fenced.Lag);
        _nodes.Add(fenced);
    }

    private async Task<bool> TryReleaseAsync(FencedNode node)
    {
        var isReleased = !_mustReopen || await ReopenWithRetriesAsync(node);
        if (node.IsPrimary && _pausedAt is not null)
            await node.Node.TryAskAsync("CLIENT", "UNPAUSE");
        return isReleased;
    }

    // An interruption does not end the retries, because the applications cannot write until one succeeds.
    private async Task<bool> ReopenWithRetriesAsync(FencedNode node)
    {
        if (await TryReopenAsync(node) is not { } failure)
            return true;
        warn?.Invoke(
            $"{node.Node.Address}: may still reject writes ({failure}). Retrying for {SourceDeployment.Timeout.TotalSeconds:0} s; "
            + $"you can also run {node.Undo} there [source-still-stopped]");
        return await Polling.UntilAsync(
            async () => await TryReopenAsync(node) is null, SourceDeployment.Timeout, s_retryPause, time, CancellationToken.None);
    }

    private SourceNode Open(NodeAddress address)
    {
        _opened.Add(new(source, address, source.Credentials, time));
        return _opened[^1];
    }

    private BackupException Unsupported(string cause) =>
        new($"{source.Address}: a cut-over is not possible, because {cause}. Import with --follow, and stop the clients yourself [cut-over-refused]");

    /// <summary>A node, with its own values of the two directives.</summary>
    private sealed record FencedNode(SourceNode Node, bool IsPrimary, string Required, string Lag)
    {
        // After an earlier import's cut-over, the node's own value is unknown.
        public string Undo =>
            $"`CONFIG SET {Replicas} {(Required is TooManyReplicas ? "0" : Required)}`" + (Lag is "0" ? $" and `CONFIG SET {MaxLag} 0`" : "");
    }
}
