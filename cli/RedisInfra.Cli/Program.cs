using System.Runtime.InteropServices;
using RedisInfra.Cli;
using RedisInfra.Operations;
using RedisInfra.Stacks;

// Windows would write pipes and files in the console's code page.
if (OperatingSystem.IsWindows() && Console.IsOutputRedirected)
    Console.SetOut(new StreamWriter(Console.OpenStandardOutput()) { AutoFlush = true, NewLine = "\n" });

using var stopping = new CancellationTokenSource();

// The first signal lets running operations finish. A second signal ends the process at once.
void Stop(PosixSignalContext context)
{
    context.Cancel = !stopping.IsCancellationRequested;
    stopping.Cancel();
}

using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);

return await App.RunAsync(
    args,
    new()
    {
        Definition = StackDefinition.Redis,
        Verification = VerificationRun.Create(TimeProvider.System),
        Terminal = Terminal.Of(Environment.GetEnvironmentVariable),
        Environment = Environment.GetEnvironmentVariable,
        WorkingDirectory = Environment.CurrentDirectory,
    },
    stopping.Token);

// The official Pulumi package brings in ASP.NET Core, whose source generator makes an undeclared Program public.
internal static partial class Program;
