using System.Diagnostics;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Runs commands beside a writer. Each must succeed and lose no acknowledged write.</summary>
internal sealed class ProductionRun(TestProject project, string deployment, SteadyWriter writer, HostedClient reader)
{
    /// <summary>.NET limits its heap to three quarters of a container's memory, which is 256 MiB for a Job.</summary>
    private const string HeapLimitOfJob = "DOTNET_GCHeapHardLimit=0xC000000";

    public async Task StepAsync(string name, params string[] command)
    {
        await writer.TakeLongestGapAsync();

        var (result, seconds, memory) = await MeasureAsync(name, command);
        var gap = await writer.TakeLongestGapAsync();
        var lost = await writer.CountLostAsync(reader.Database);
        if (lost > 0)
            await FailAsync($"{name} lost {lost} acknowledged writes: {result}");
        await PrintAsync($"| {name} | {seconds:0.0} s | {gap.TotalSeconds:0.00} s | {memory?.Node} MiB | {memory?.Cli} MiB |");
    }

    /// <summary>Stops the writer, as the runbook says, and replaces all data with the newest backup.</summary>
    public async Task RestoreAsync()
    {
        await writer.DisposeAsync();
        var prefix = project.CommandPrefix;
        project.CommandPrefix = [.. prefix, "env", HeapLimitOfJob];
        var (_, seconds, memory) = await MeasureAsync("Restore", ["restore", "--deployment", deployment, "--overwrite", "--yes"]);
        project.CommandPrefix = prefix;
        await PrintAsync($"| Restore | {seconds:0.0} s | | {memory?.Node} MiB | {memory?.Cli} MiB |");
    }

    public Task PrintHeadingAsync(int keys) => PrintAsync($"""

        {deployment}: {ProductionScale.MemoryLimit} in each node, {keys:N0} keys

        | Step | Time | Write gap | Peak memory of a node | Of the CLI |
        |---|---|---|---|---|
        """);

    public static Task PrintAsync(string text) =>
        ProductionScale.Table is { } file ? File.AppendAllLinesAsync(file, [text]) : Task.CompletedTask;

    private async Task<(ProcessResult Result, double Seconds, PeakMemory? Memory)> MeasureAsync(string name, string[] command)
    {
        var began = Stopwatch.GetTimestamp();
        var running = project.Run(command);
        var memory = ProductionScale.Table is null ? null : await PeakMemory.SampleAsync(project, running);
        var result = await running;
        var seconds = Stopwatch.GetElapsedTime(began).TotalSeconds;
        if (result.ExitCode != 0)
            await FailAsync($"{name}: {result}");
        return (result, seconds, memory);
    }

    private async Task FailAsync(string problem) => Assert.Fail($"{await project.Run("logs", "-n", "40")}\n{problem}");
}
