using System.Diagnostics;
using Pulumi;
using RedisInfra.Operations;

namespace RedisInfra.PulumiSample;

/// <summary>Imitates a program of the Automation API if <c>SAMPLE_INLINE</c> names a file: it takes the stack's lock after the update, as a backup would.</summary>
internal static class InlineHost
{
    public static async Task<int> RunAsync(Func<IDictionary<string, object?>> program)
    {
        if (Environment.GetEnvironmentVariable("SAMPLE_INLINE") is not { } file)
            return await Deployment.RunAsync(program);
        if (Environment.GetEnvironmentVariable("PULUMI_MONITOR") is not null)
        {
            // The engine kills a program that it has started when a resource fails, so the update runs in a process that it cannot reach.
            Environment.SetEnvironmentVariable("PULUMI_MONITOR", null);
            using var detached = Process.Start("sh", ["-c", "exec setsid -w dotnet \"$0\" >inline.log 2>&1", typeof(InlineHost).Assembly.Location]);
            await detached.WaitForExitAsync();
            return detached.ExitCode;
        }

        var update = Deployment.RunAsync(program);
        await Task.WhenAny(update);
        StackLock.TakeTemporary(Path.GetFullPath(StateFolder.Name), "local", Console.Error.WriteLine)?.Dispose();
        await File.WriteAllTextAsync(file, "");
        return update.IsCompletedSuccessfully ? await update : 1;
    }
}
