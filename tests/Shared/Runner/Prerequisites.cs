using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace RedisInfra.Tests.Runner;

/// <summary>Checks whether this machine has what a test <see cref="Needs"/>.</summary>
internal static class Prerequisites
{
    private static readonly ConcurrentDictionary<string, bool> s_checked = new(StringComparer.Ordinal);

    /// <summary>The images that were built from the current recipe.</summary>
    private static readonly Lazy<string[]> s_images = new(() => Shell("sh tests/images/build.sh --list").Output.Split('\n'));

    private static bool UsesStandIns =>
        File.Exists(Repository.Path("packages.props"))
        && Repository.Read("packages.props").Contains(">offline<", StringComparison.Ordinal);

    /// <summary>Whether the need can be met on this system and package set at all. If not, even CI skips the test.</summary>
    public static bool IsPossible(string need) => need switch
    {
        Needs.StandIns => UsesStandIns,
        Needs.LinuxX64 => OperatingSystem.IsLinux() && RuntimeInformation.ProcessArchitecture == Architecture.X64,
        Needs.Linux or Needs.Isolation or Needs.Root or Needs.Redis or Needs.Docker or Needs.Cluster or Needs.Pulumi =>
            OperatingSystem.IsLinux(),
        _ => true,
    };

    public static bool IsMet(string need) => s_checked.GetOrAdd(need, Check);

    private static bool Check(string need) => need switch
    {
        Needs.Linux or Needs.LinuxX64 or Needs.StandIns or Needs.Isolation or Needs.QuietMachine or Needs.OnlyCpu => true,
        Needs.Root => Environment.IsPrivilegedProcess && Shell("unshare -m true").ExitCode == 0,
        Needs.Redis => IsMet("redis-server") && IsMet("redis-cli"),
        Needs.Docker => Shell("docker info").ExitCode == 0 && IsMet(TestImage.Name),
        Needs.Cluster => IsMet(Needs.Root) && IsMet("docker") && IsMet("micromamba"),
        Needs.Pulumi => IsMet(Needs.Redis) && HasPulumi(),
        _ when need.StartsWith("redisinfra-test/", StringComparison.Ordinal) => s_images.Value.Contains(need, StringComparer.Ordinal),
        _ when need.Contains(':', StringComparison.Ordinal) => true, // Docker pulls other images itself
        _ => Programs.Find(need) is not null,
    };

    // An isolated test has no network, so it cannot install the CLI itself.
    private static bool HasPulumi() =>
        UsesStandIns ? Shell("ls artifacts/pulumi/*/installed").ExitCode == 0 : IsMet("pulumi");

    private static ProcessResult Shell(string script) =>
        Task.Run(() => ChildProcess.RunAsync(["sh", "-c", script], directory: Repository.Path(""))).GetAwaiter().GetResult();
}
