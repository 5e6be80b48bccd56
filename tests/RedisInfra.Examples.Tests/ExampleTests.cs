using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Docker.Tests;

namespace RedisInfra.Examples.Tests;

/// <summary>Each example deploys, works with its sample application, and leaves nothing behind when destroyed.</summary>
public sealed partial class ExampleTests
{
    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("nomad-cache", "local", "nodes", "nodes.cs")]
    [ThoroughData("novacron", "local", "jobs", "jobs.cs")]
    [ThoroughData("novacron", "cluster", "jobs", "jobs.cs")]
    [ThoroughData("nexus", "local", "nexus", "requests.cs")]
    [ThoroughData("campus-forum", "local", "forum", "pictures.cs")]
    [ThoroughData("kubernetes-block", "local", "redis", "counts.cs", "3")]
    public Task An_example_is_deployed_verified_used_and_destroyed(string example, string stack, string deployment, params string[] program) =>
        DeployUseAndDestroyAsync(
            example, stack, program, $"deployments.{deployment}.networking.port=12620", $"deployments.{deployment}.networking.sentinelPort=12640");

    [Fact, Runs(Tier.Thorough, Needs.Docker, "redisinfra-test/prometheus:2.42", "redisinfra-test/exporter:latest")]
    public async Task An_example_works_on_Docker_with_TLS_and_monitoring()
    {
        const string platform = "defaults.platform";
        await DeployUseAndDestroyAsync(
            "novacron", "dev", ["jobs.cs"],
            $"{platform}.image={TestImage.Name}",
            $"{platform}.exporterImage=redisinfra-test/exporter:latest",
            $"{platform}.prometheusImage=redisinfra-test/prometheus:2.42",
            "defaults.monitoring.prometheus.port=12650",
            "defaults.monitoring.ui.enabled=false");

        Assert.Empty(DockerDaemon.Do("ps", "--all", "--quiet", "--filter", "name=dev-jobs"));
    }

    private static async Task DeployUseAndDestroyAsync(string example, string stack, string[] program, params string[] settings)
    {
        var directory = Repository.Path($"examples/{example}");
        var stackFile = await File.ReadAllTextAsync(Path.Combine(directory, $"Pulumi.{stack}.yaml"));
        await using var checkout = new TestProject(WithoutPerformanceTargets(stackFile), stack);

        var overrides = settings
            .Append($"verification.budgets.writeGap={NoBudget.WriteGap}")
            .SelectMany(s => new[] { "-c", $"redisinfra:{s}" });
        await checkout.Succeeds(["up", .. overrides]);
        var application = await RunAsync(directory, program, WithLongTimeouts(await checkout.Outputs()).ToJsonString());
        Assert.True(application.ExitCode == 0, application.ToString());

        await checkout.Succeeds("destroy", "--yes", "--delete-data");
        await checkout.LeavesNoProcess();
        var remainingFiles = Directory.EnumerateFileSystemEntries(checkout.Root).Select(Path.GetFileName);
        Assert.Equal(["Pulumi.yaml", $"Pulumi.{stack}.yaml"], remainingFiles.Order(StringComparer.Ordinal).Reverse());
    }

    private static JsonNode WithLongTimeouts(JsonNode outputs)
    {
        foreach (var (_, deployment) in outputs["deployments"]!.AsObject())
            deployment!["connectionString"] = ConnectionStrings.WithLongTimeouts((string)deployment["connectionString"]!);
        return outputs;
    }

    /// <summary>Removes the performance budgets, which hold only on an otherwise idle machine.</summary>
    private static string WithoutPerformanceTargets(string stack) => PerformanceTargets().Replace(stack, "");

    [GeneratedRegex(@"\b(speedup|latency|throughput): \w+,?", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex PerformanceTargets();

    private static async Task<ProcessResult> RunAsync(string directory, string[] program, string outputs)
    {
        var start = new ProcessStartInfo("dotnet", ["run", .. program])
        {
            UseShellExecute = false,
            WorkingDirectory = directory,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // Build servers would outlive the build and keep its output open.
            Environment = { ["MSBUILDDISABLENODEREUSE"] = "1", ["UseSharedCompilation"] = "false" },
        };
        using var process = Process.Start(start)!;
        var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.StandardInput.WriteAsync(outputs);
        process.StandardInput.Close();
        await process.WaitForExitAsync();
        return new(process.ExitCode, await output, await error);
    }
}
