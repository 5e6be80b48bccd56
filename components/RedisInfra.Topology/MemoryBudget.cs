using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>
/// How a data node's memory limit is divided. <c>maxmemory</c> is what remains after Redis' own overhead. If the data set could use the whole limit,
/// the first fork would get the node OOM-killed (OT-CONTAINER-KIT/redis-operator#769, bitnami/charts#8592).
/// </summary>
internal sealed record MemoryBudget
{
    /// <summary>The name of the file with the <see cref="NodeFile"/>, which lies beside a node's planned redis.conf.</summary>
    internal const string NodeFileName = "memory";

    private static readonly Share s_backlog = new(Percent: 5, MinMebibytes: 1, MaxMebibytes: 512);
    private static readonly Share s_noBacklog = new(Percent: 0, MinMebibytes: 0, MaxMebibytes: 0);
    private static readonly Share s_replicaBuffer = new(Percent: 10, MinMebibytes: 4, MaxMebibytes: 2048);
    private static readonly Share s_clientBuffers = new(Percent: 5, MinMebibytes: 1, MaxMebibytes: 1024);

    private MemoryBudget(MemorySettings memory, PersistenceSettings persistence, bool replicated)
    {
        var limit = memory.Limit.Bytes;
        Share[] shares = replicated ? [s_backlog, s_replicaBuffer, s_clientBuffers] : [s_noBacklog, s_clientBuffers];
        Backlog = replicated ? s_backlog.Of(limit) : MemorySize.Mebibytes(1);
        ReservedReplicaBuffer = replicated ? s_replicaBuffer.Of(limit) : default;
        ReplicaBuffer = replicated ? memory.ReplicaBuffer ?? ReservedReplicaBuffer : default;
        ClientBuffers = s_clientBuffers.Of(limit);
        var fixedCosts = Base.Bytes + shares.Sum(share => share.Of(limit).Bytes);

        // A fork that writes to disk runs long enough for nearly half of the pages to be copied. A fork that syncs a replica is shorter.
        // Without persistence and replicas, Redis does not fork. The shares are this project's estimates.
        if (persistence.Mode != PersistenceMode.None)
            ForkShare = 0.45;
        else
            ForkShare = replicated ? 0.25 : 0;
        var fits = Math.Max(0, (limit - fixedCosts) / (1 + ForkShare));
        Fits = RoundDownToKibibytes((long)fits);
        MaxMemory = memory.MaxMemory ?? Fits;
        LargestReplicaBuffer = RoundDownToKibibytes(ReservedReplicaBuffer.Bytes + Math.Max(0, limit - fixedCosts - MaxMemory.Bytes));
        NodeFile = string.Create(
            CultureInfo.InvariantCulture,
            $"{limit} {MaxMemory.Bytes} {Backlog.Bytes} {Base.Bytes} {ForkShare * 100:0} {string.Join(' ', shares)}\n");
    }

    /// <summary>The memory of the empty Redis process.</summary>
    public static MemorySize Base { get; } = MemorySize.Mebibytes(8);

    /// <summary>The smallest allowed <c>maxmemory</c>.</summary>
    public static MemorySize Least { get; } = MemorySize.Mebibytes(4);

    /// <summary>Redis' <c>repl-backlog-size</c>.</summary>
    public MemorySize Backlog { get; }

    /// <summary>The output buffer limit for one lagging replica.</summary>
    public MemorySize ReplicaBuffer { get; }

    /// <summary>
    /// The default of <see cref="ReplicaBuffer"/>. Only this much is deducted from <c>maxmemory</c>, so that enlarging the buffer of a full node
    /// evicts nothing.
    /// </summary>
    internal MemorySize ReservedReplicaBuffer { get; }

    /// <summary>The largest replica output buffer that fits the memory limit, if the buffer also uses the memory reserved for forks.</summary>
    internal MemorySize LargestReplicaBuffer { get; }

    /// <summary>The memory reserved for client buffers.</summary>
    public MemorySize ClientBuffers { get; }

    /// <summary>How much of the data set a fork may have to copy.</summary>
    public double ForkShare { get; }

    /// <summary>The largest <c>maxmemory</c> that fits the limit.</summary>
    public MemorySize Fits { get; }

    /// <summary>Redis' <c>maxmemory</c>: the configured value, or else the largest value that fits.</summary>
    public MemorySize MaxMemory { get; }

    /// <summary>The planned sizes and this rule's numbers, with which memory-limit.sh divides the limit of a container that is smaller than planned.</summary>
    internal string NodeFile { get; }

    public static MemoryBudget For(RedisSettings settings, ExpectedShape shape) =>
        new(settings.Memory, settings.Persistence, SendsStream(settings, shape));

    /// <summary>Returns whether a replica or an archiver reads the replication stream, which needs a backlog and a buffer.</summary>
    internal static bool SendsStream(RedisSettings settings, ExpectedShape shape) => shape.ReplicasPerPrimary > 0 || settings.Backup.Continuous;

    /// <summary>Returns a breakdown of the overhead, for error messages.</summary>
    public string Explain() => string.Create(
        CultureInfo.InvariantCulture,
        $"process {Base}, backlog {InMebibytes(Backlog)}, replica buffer {InMebibytes(ReservedReplicaBuffer)}, "
        + $"client buffers {InMebibytes(ClientBuffers)}, fork copies {ForkShare:P0} of the data");

    private static MemorySize RoundDownToKibibytes(long bytes) => new(bytes / 1024 * 1024);

    private static string InMebibytes(MemorySize size) =>
        string.Create(CultureInfo.InvariantCulture, $"{size.Bytes / 1048576.0:0.#}Mi");

    /// <summary>A part of the memory limit, within bounds.</summary>
    private sealed record Share(int Percent, int MinMebibytes, int MaxMebibytes)
    {
        private long Min => MemorySize.Mebibytes(MinMebibytes).Bytes;

        private long Max => MemorySize.Mebibytes(MaxMebibytes).Bytes;

        public MemorySize Of(long limit) => RoundDownToKibibytes((long)Math.Clamp(limit * (Percent / 100.0), Min, Max));

        public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Percent}:{Min}:{Max}");
    }
}
