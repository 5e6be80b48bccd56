using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A <c>pulumi</c> command that has been started.</summary>
internal sealed class PulumiRun
{
    private readonly int _processId;

    public PulumiRun(ProcessStartInfo start)
    {
        var process = Process.Start(start)!;
        _processId = process.Id;
        Completion = FinishAsync(process);
    }

    public Task<ProcessResult> Completion { get; }

    /// <summary>The standard output so far.</summary>
    public string Printed { get; private set; } = "";

    /// <summary>Presses Ctrl-C once. Plugins have process groups of their own, so a real Ctrl-C also reaches only the CLI.</summary>
    public Task Interrupt() => Signal("INT");

    /// <summary>Ends the CLI at once, as a cancelled pipeline job does, and waits for its plugins to follow.</summary>
    public async Task Kill()
    {
        await Signal("KILL");
        await Completion;
    }

    /// <summary>Presses Ctrl-C as soon as the condition holds, and waits for the command to end. Fails if the command ends first.</summary>
    public async Task<ProcessResult> InterruptWhen(Func<bool> condition)
    {
        while (!condition())
        {
            if (await Task.WhenAny(Completion, Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System)) == Completion)
                Assert.Fail($"the command ended before it was interrupted: {await Completion}");
        }

        await Interrupt();
        return await Completion;
    }

    private async Task Signal(string name)
    {
        using var kill = Process.Start("sh", ["-c", "kill -s \"$0\" \"$1\"", name, _processId.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync();
    }

    private async Task<ProcessResult> FinishAsync(Process process)
    {
        using (process)
        {
            var error = process.StandardError.ReadToEndAsync();
            process.StandardInput.Close();
            var printed = new StringBuilder();
            var buffer = new char[16384];
            while (await process.StandardOutput.ReadAsync(buffer) is > 0 and var length)
                Printed = printed.Append(buffer, 0, length).ToString();
            await process.WaitForExitAsync();
            return new(process.ExitCode, Printed, await error);
        }
    }
}
