namespace RedisInfra.Tests;

/// <summary>Prerequisites for <see cref="RunsAttribute"/>.</summary>
internal static class Needs
{
    public const string Linux = "Linux";

    public const string LinuxX64 = "Linux on x64";

    public const string Root = "root, with the right to mount";

    public const string Redis = "redis-server and redis-cli";

    /// <summary>A running daemon that has the <see cref="TestImage"/>.</summary>
    public const string Docker = "Docker and the images of tests/images/build.sh";

    public const string Cluster = "root, Docker and micromamba for the test cluster";

    public const string Pulumi = "Redis and the Pulumi CLI (run `sh build/pulumi.sh true`)";

    public const string StandIns = "the test doubles of the offline set";

    /// <summary>
    /// Each case gets a process with its own loopback network, process table and temporary directory, so it may use any
    /// port and overlap with other cases. It cannot reach Docker's ports or a package feed. Where namespaces are not
    /// allowed, these cases run one at a time.
    /// </summary>
    public const string Isolation = "Linux namespaces";

    /// <summary>The test runs alone, so it adds its full duration to the run.</summary>
    public const string QuietMachine = "a quiet machine";

    /// <summary>
    /// The test mostly computes, and has no server that could fail over. CI runs it at a low priority, in the CPU time
    /// that the tests on a <see cref="QuietMachine"/> leave.
    /// </summary>
    public const string OnlyCpu = "only CPU time";
}
