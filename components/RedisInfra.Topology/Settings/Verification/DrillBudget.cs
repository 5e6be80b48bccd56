using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>Upper limits on what one drill measures. A limit that is not set takes the default for the topology.</summary>
public sealed record DrillBudget
{
    /// <summary>The longest time in which the drill's client has no write acknowledged.</summary>
    public TimeSpan? WriteGap { get; init; }

    /// <summary>The longest time in which no node acknowledges a write.</summary>
    public TimeSpan? ServerGap { get; init; }

    /// <summary>The longest time without a successful read.</summary>
    public TimeSpan? ReadGap { get; init; }

    /// <summary>The longest time until the deployment is fully redundant again.</summary>
    public TimeSpan? Redundancy { get; init; }

    /// <summary>The longest time in which two nodes accept writes for the same keys.</summary>
    public TimeSpan? TwoPrimaries { get; init; }

    /// <summary>The maximum number of reads that miss a write acknowledged earlier.</summary>
    public long? StaleReads { get; init; }

    /// <summary>The maximum number of acknowledged writes that the drill's StackExchange.Redis clients lose.</summary>
    public long? AcknowledgedLost { get; init; }

    /// <summary>The maximum number of acknowledged writes that all of the drill's clients lose, including a client that is cut off with the primary.</summary>
    /// <remarks>
    /// <para>It has no default. Unlike <c>acknowledgedLost</c>, it also counts the recent writes that persistence may lose in the <c>restart</c> drill.</para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] // the names of Kubernetes Jobs are a hash of the settings
    public long? TotalLost { get; init; }

    /// <summary>The longest time from the fault until every connected application works again. Without it, one that is stuck or partly back is only a warning.</summary>
    /// <remarks><para>An application that is idle or has ended does not count.</para></remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TimeSpan? ApplicationGap { get; init; }

    /// <summary>The longest time without steady success of <c>verification.probe</c>. A probe that stays down fails the drill even without it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TimeSpan? ProbeGap { get; init; }

    /// <summary>Returns this budget, with each unset limit taken from the other budget.</summary>
    public DrillBudget OrElse(DrillBudget other) => new()
    {
        WriteGap = WriteGap ?? other.WriteGap,
        ServerGap = ServerGap ?? other.ServerGap,
        ReadGap = ReadGap ?? other.ReadGap,
        Redundancy = Redundancy ?? other.Redundancy,
        TwoPrimaries = TwoPrimaries ?? other.TwoPrimaries,
        AcknowledgedLost = AcknowledgedLost ?? other.AcknowledgedLost,
        TotalLost = TotalLost ?? other.TotalLost,
        StaleReads = StaleReads ?? other.StaleReads,
        ApplicationGap = ApplicationGap ?? other.ApplicationGap,
        ProbeGap = ProbeGap ?? other.ProbeGap,
    };
}
