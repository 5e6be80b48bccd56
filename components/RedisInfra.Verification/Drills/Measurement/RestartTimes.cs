using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>The phases of a killed node's return.</summary>
/// <param name="Platform">The time until the platform started the container, which includes the kubelet's back-off.</param>
/// <param name="Preparation">The time from then until the server started.</param>
/// <param name="Load">The time from then until the server had loaded its data.</param>
internal sealed record RestartTimes(TimeSpan Platform, TimeSpan Preparation, TimeSpan Load)
{
    /// <summary>What the restart adds to a default write gap.</summary>
    public TimeSpan Allowance => Platform + FileCheck + Load;

    // The check reads the same files as the load. A longer preparation is a delay that the drill must show.
    private TimeSpan FileCheck => Preparation < Load ? Preparation : Load;

    public string DescribeAllowance()
    {
        var platform = Platform > TimeSpan.Zero ? $", and {Seconds(Platform)} until the container restarted" : "";
        return $"the write gap's limit includes {Seconds(FileCheck + Load)} for checking and loading the data{platform}";
    }

    /// <summary>Advises the fast failover if clients would wait longer for the load than for an election.</summary>
    public string? AdviseOn(RunningDeployment deployment)
    {
        var election = FailoverTimes.OfElection(deployment.Shape);
        var couldFailOverFast = deployment is { IsFastFailoverOff: true, Shape.Failover: FailoverMode.Sentinel or FailoverMode.Cluster };
        if (!couldFailOverFast || Load <= election)
            return null;
        return $"loading the data took {Seconds(Load)}, and an election takes about {Seconds(election)}. "
            + "A primary that restarts at once keeps its role, so clients wait for the load. "
            + "To promote a replica instead, and give up the writes that it lacks, set `failover.fast: true` [slow-load]";
    }

    private static string Seconds(TimeSpan span) => string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.0} s");
}
