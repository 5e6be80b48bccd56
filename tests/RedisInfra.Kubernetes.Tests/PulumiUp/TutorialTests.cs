using System.Text.RegularExpressions;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>Runs the shell blocks of the tutorial as they are written, except for the namespace's name.</summary>
public sealed partial class TutorialTests
{
    private const string EndOfBlock = "--- end of block ---";

    [Theory, Runs(Tier.Thorough, Needs.Cluster)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_tutorial_leads_from_a_kubeconfig_to_a_verified_deployment(bool withPulumi)
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var (ns, project) = (data.Namespace, data.Pulumi.WithPulumiOnPath());
        await File.WriteAllTextAsync(Path.Combine(project.Root, "redisinfra"), $"#!/bin/sh\nexec dotnet '{project.Cli}' \"$@\"\n");
        var blocks = ShellBlock().Matches(Repository.Read("docs/tutorials/kubernetes.md")).Select(block => block.Groups["commands"].Value).ToList();
        blocks = withPulumi
            ? blocks.FindAll(block => !block.Contains("kubectl apply", StringComparison.Ordinal))
            : blocks.ConvertAll(block => string.Join('\n', block.Split('\n').Where(line => !line.StartsWith("pulumi ", StringComparison.Ordinal))));
        var script = string.Join($"echo '{EndOfBlock}'\n", blocks).Replace("redis-tutorial", ns.Name, StringComparison.Ordinal);

        await ns.WithDiagnosticsAsync(async () =>
        {
            // `pulumi login --local` writes to the home directory.
            var run = await ChildProcess.RunAsync(
                [.. project.CommandPrefix, "sh", "-ec", $"cd \"$0\"; export HOME=\"$0\"; chmod +x redisinfra\n{script}", project.Root], ns.Cluster.Environment);
            var outputs = ChildProcess.AssertSucceeded(run, ["the tutorial"]).Split(EndOfBlock);
            string OutputOf(string command) => outputs[blocks.FindIndex(block => block.Contains(command, StringComparison.Ordinal))].Trim();

            if (withPulumi)
                Assert.Matches(@"^[1-9]\d* checks passed$", OutputOf("stack output verification"));
            Assert.Contains("sessions-sentinel-2", OutputOf("redisinfra status"), StringComparison.Ordinal);
            Assert.Matches(@"crash\b.*\d", OutputOf("--drill crash"));
            Assert.EndsWith("hello", OutputOf("GET greeting"), StringComparison.Ordinal);
            Assert.Matches(@"sessions +sentinel +\S+ +1 ", OutputOf("redisinfra backups"));
            Assert.Equal("", await ns.KubectlAsync("get", "namespace", ns.Name, "--ignore-not-found"));
        });
    }

    [GeneratedRegex("^```sh\n(?<commands>.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 5000)]
    private static partial Regex ShellBlock();
}
