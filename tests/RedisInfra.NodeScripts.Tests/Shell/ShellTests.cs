using System.Diagnostics;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The scripts pass ShellCheck and run under BusyBox.</summary>
[Runs(Needs.OnlyCpu)]
public sealed class ShellTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis, "shellcheck")]
    public async Task Shellcheck_finds_nothing()
    {
        var check = new ProcessStartInfo("shellcheck", ["-a", "-x", "-e", "SC2034,SC2153,SC3043", "node.sh", "diagnose.sh", "mounted-reconciler.sh"])
        {
            WorkingDirectory = NodeScript.WriteSources(),
            RedirectStandardOutput = true,
            UseShellExecute = false,
        };
        using var process = Process.Start(check)!;
        var findings = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, findings);
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData(null)]
    [InlineData("RECONCILER_DIGEST=0123456789abcdef\nform() { echo formed; }\n")]
    public async Task The_form_Job_changes_nothing_without_the_reconciler_of_its_release(string? reconciler)
    {
        using var lab = Lab.Standalone();
        var file = Path.Combine(lab.DeploymentHome, "conf", "reconciler.sh");
        File.Delete(file);
        if (reconciler is not null)
            await File.WriteAllTextAsync(file, reconciler);
        var folder = NodeScript.WriteSources();
        await File.WriteAllTextAsync(Path.Combine(folder, "node.sh"), Topology.ScriptPacker.PodEntry);

        var (exitCode, output) = await NodeScript.Run(lab.DeploymentHome, ["form"], folder: folder);
        Assert.Equal(1, exitCode);
        Assert.EndsWith("[scripts-mismatch]\n", output, StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis, "busybox")]
    public Task Busybox_runs_sentinels() => RunsIn("busybox ash", shell => Lab.Sentinel(shell: shell));

    [Fact, Runs(Tier.Thorough, Needs.Redis, "busybox")]
    public Task Busybox_runs_a_cluster() => RunsIn("busybox ash", shell => Lab.Cluster(shell: shell));

    private static async Task RunsIn(string shell, Func<string, Lab> create)
    {
        using var lab = await create(shell).Up();
        var old = lab.Primary();
        var (exitCode, output) = await old.Run("stop");
        Assert.True(exitCode == 0 && output.Contains(Codes.Switchover, StringComparison.Ordinal), output);
        old.Start();
        await lab.Form();
        Assert.Equal((0, ""), await lab.Formed());
    }
}
