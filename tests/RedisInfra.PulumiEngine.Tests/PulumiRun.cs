using System.Diagnostics;
using System.Globalization;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A <c>pulumi</c> command that has been started.</summary>
internal sealed class PulumiRun
{
    private readonly int _id;

    public PulumiRun(ProcessStartInfo start)
    {
        var process = Process.Start(start)!;
        _id = process.Id;
        Finished = FinishAsync(process);
    }

    public Task<Finished> Finished { get; }

    /// <summary>Presses Ctrl-C once. Plugins have process groups of their own, so a terminal too signals only the CLI.</summary>
    public async Task Interrupt()
    {
        using var kill = Process.Start("sh", ["-c", "kill -INT \"$0\"", _id.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync();
    }

    /// <summary>Presses Ctrl-C as soon as the condition holds, and waits for the command to end. Fails if the command ends first.</summary>
    public async Task<Finished> InterruptWhen(Func<bool> condition)
    {
        while (!condition())
        {
            if (await Task.WhenAny(Finished, Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System)) == Finished)
                Assert.Fail($"the command ended before it was interrupted: {await Finished}");
        }

        await Interrupt();
        return await Finished;
    }

    private static async Task<Finished> FinishAsync(Process process)
    {
        using (process)
        {
            var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
            process.StandardInput.Close();
            await process.WaitForExitAsync();
            return new(process.ExitCode, await output, await error);
        }
    }
}
