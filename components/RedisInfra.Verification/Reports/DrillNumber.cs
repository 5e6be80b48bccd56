using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>A drill measurement and its labels in reports.</summary>
/// <param name="Name">Its name in JSON.</param>
/// <param name="Meaning">A one-line description.</param>
/// <param name="IsTime">True for a time in milliseconds, false for a count.</param>
/// <param name="Of">Reads the measurement from a result; returns null if the run did not measure it.</param>
internal sealed record DrillNumber(string Name, string Title, string Meaning, bool IsTime, Func<DrillResult, double?> Of)
{
    public static DrillNumber Detect { get; } =
        new("detectMs", "Detected", "Time from the fault until the primary is declared down", IsTime: true, d => d.DetectMs);

    public static DrillNumber Promote { get; } =
        new("promoteMs", "Promoted", "Time from the fault until another node is the primary", IsTime: true, d => d.PromoteMs);

    public static DrillNumber WriteGap { get; } =
        new("writeGapMs", "Write gap", "Longest time without an acknowledged write, as the drill's own client sees it", IsTime: true, d => d.WriteGapMs);

    public static DrillNumber ServerGap { get; } =
        new("serverGapMs", "Server gap", "Longest time in which no server acknowledged a write", IsTime: true, d => d.ServerGapMs);

    public static DrillNumber ReadGap { get; } =
        new("readGapMs", "Read gap", "Longest time without a successful read, as the drill's own client sees it", IsTime: true, d => d.ReadGapMs);

    public static DrillNumber MessageGap { get; } =
        new("messageGapMs", "Message gap", "Longest time in which a subscriber received no message", IsTime: true, d => d.MessageGapMs);

    public static DrillNumber Redundancy { get; } =
        new("redundancyMs", "Redundant", "Time from the fault until every replica is connected again", IsTime: true, d => d.RedundancyMs);

    public static DrillNumber TwoPrimaries { get; } =
        new("twoPrimariesMs", "Two primaries", "How long two nodes accepted writes for the same keys", IsTime: true, d => d.TwoPrimariesMs);

    public static DrillNumber TotalAcknowledged { get; } =
        new("totalAcknowledged", "Acknowledged", "Writes that were acknowledged to any client", IsTime: false, d => d.TotalAcknowledged);

    public static DrillNumber TotalLost { get; } =
        new("totalLost", "Lost", "Acknowledged writes of any client that could not be read back", IsTime: false, d => d.TotalLost);

    public static DrillNumber Acknowledged { get; } =
        new("acknowledged", "Application", "Writes that were acknowledged to the application", IsTime: false, d => d.Acknowledged);

    public static DrillNumber Lost { get; } =
        new("acknowledgedLost", "Application, lost", "The application's acknowledged writes that could not be read back", IsTime: false, d => d.AcknowledgedLost);

    public static DrillNumber DirectLost { get; } =
        new("directLost", "Direct, lost", "Writes accepted on a raw connection that could not be read back", IsTime: false, d => d.DirectLost);

    public static DrillNumber Confirmed { get; } =
        new("confirmed", "Confirmed", "Writes that all replicas confirmed", IsTime: false, d => d.Confirmed);

    public static DrillNumber ConfirmedLost { get; } =
        new("confirmedLost", "Confirmed, lost", "Confirmed writes that could not be read back", IsTime: false, d => d.ConfirmedLost);

    public static DrillNumber Found { get; } =
        new("unacknowledgedFound", "Failed, found", "Writes that failed for the application but were applied anyway", IsTime: false, d => d.UnacknowledgedFound);

    public static DrillNumber Reads { get; } =
        new("reads", "Reads", "Reads that were answered", IsTime: false, d => d.Reads);

    public static DrillNumber StaleReads { get; } =
        new("staleReads", "Stale reads", "Reads that missed a write acknowledged earlier", IsTime: false, d => d.StaleReads);

    internal static DrillNumber Load { get; } =
        new("loadMs", "Load", "Time that a killed server took to load its data", IsTime: true, d => d.LoadMs);

    internal static DrillNumber Stalled { get; } =
        new("stalledMs", "Stalled", "How long the drill's own connection stalled", IsTime: true, d => d.StalledMs);

    internal static DrillNumber ApplicationGap { get; } =
        new("applicationGapMs", "Applications back", "Time from the fault until the slowest connected application worked again", IsTime: true, d => d.ApplicationGapMs);

    internal static DrillNumber ProbeGap { get; } =
        new("probeGapMs", "Probe gap", "Longest time without steady success of your probe", IsTime: true, d => d.ProbeGapMs);

    internal static DrillNumber Held { get; } =
        new("heldMs", "Held", "How much longer the fault stayed, for the applications and the probe", IsTime: true, d => d.HeldMs);

    public static ImmutableArray<DrillNumber> All { get; } =
    [
        Detect, Promote, WriteGap, ServerGap, ReadGap, MessageGap, Redundancy, TwoPrimaries,
        TotalAcknowledged, TotalLost, Acknowledged, Lost, DirectLost, Confirmed, ConfirmedLost, Found, Reads, StaleReads,
        Load, Stalled, ApplicationGap, ProbeGap, Held,
    ];

    internal double? LimitIn(DrillResult run) => run.Limits is { } limits && limits.TryGetValue(Name, out var limit) ? limit : null;
}
