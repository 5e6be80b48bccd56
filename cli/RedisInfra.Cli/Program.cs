using System.Runtime.InteropServices;
using RedisInfra.Backups;
using RedisInfra.Cli;
using RedisInfra.Operations;
using RedisInfra.Stacks;

// Windows would write pipes and files in the console's code page.
if (OperatingSystem.IsWindows() && Console.IsOutputRedirected)
    Console.SetOut(new StreamWriter(Console.OpenStandardOutput()) { AutoFlush = true, NewLine = "\n" });

// A terminal that has hung up fails every write, which must not end a command before it has cleaned up.
if (!Console.IsOutputRedirected)
    Console.SetOut(new HangUpTolerantWriter(Console.Out));
if (!Console.IsErrorRedirected)
    Console.SetError(new HangUpTolerantWriter(Console.Error));

using var stopping = new CancellationTokenSource();
using var finished = new ManualResetEventSlim();

// The first signal lets running operations finish. A second signal ends the process at once.
void Stop(PosixSignalContext context)
{
    // One dropped connection can send two hang-ups: the shell's and the kernel's.
    var isHangUp = context.Signal == PosixSignal.SIGHUP;
    context.Cancel = isHangUp || !stopping.IsCancellationRequested;
    stopping.Cancel();
    // When its console is closed, Windows ends the process as soon as this handler returns, or after a few seconds.
    if (isHangUp && OperatingSystem.IsWindows())
        finished.Wait(CancellationToken.None);
}

// The runtime leaves an ignored signal ignored, so `nohup` works.
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Stop);
using var quit = PosixSignalRegistration.Create(PosixSignal.SIGQUIT, Stop);

var exitCode = await App.RunAsync(
    args,
    new()
    {
        Definition = StackDefinition.Redis,
        Verification = VerificationRun.Create(TimeProvider.System, RestoreDrill.RunFreshAsync),
        Terminal = Terminal.Of(Environment.GetEnvironmentVariable),
        Environment = Environment.GetEnvironmentVariable,
        WorkingDirectory = Environment.CurrentDirectory,
    },
    stopping.Token);
finished.Set();
return exitCode;

// The official Pulumi package brings in ASP.NET Core, whose source generator makes an undeclared Program public.
internal static partial class Program;
