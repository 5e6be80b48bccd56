using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>The drills that run after an update that changed something. The checks always run.</summary>
public sealed record VerificationSettings
{
    internal static readonly TimeSpan DefaultHold = TimeSpan.FromSeconds(15);

    /// <summary>The failure drills to run. The default is none, because drills disturb clients.</summary>
    public SettingsList<DrillKind> Drills { get; init; } = [];

    /// <summary>Upper limits on what drills measure. A drill that exceeds its budget fails.</summary>
    public DrillBudgets Budgets { get; init; } = new();

    /// <summary>
    /// How long a drill may keep its fault after the failover, while a connected application or the probe is not back. That prolongs a stuck
    /// application's outage. The maximum is 2m. Default: 15s, or a larger <c>applicationGap</c> or <c>probeGap</c>; in production, 0s.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TimeSpan? Hold { get; init; }

    /// <summary>A URL of your application that each drill polls. A status from 200 to 299 is a success. If it fails before the fault, the drill does not start.</summary>
    /// <remarks><para>A user and password in the URL are sent as basic authentication. No report or log shows any part of the URL.</para></remarks>
    [Secret]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Probe { get; init; }
}
