using System.Runtime.InteropServices;
using RedisInfra.Backups;
using RedisInfra.Cli;
using RedisInfra.Cli.Verifying;
using RedisInfra.Topology;
using RedisInfra.Verification;
using RedisInfra.Workloads;

using var warmup = args is ["up", ..] ? new Warmup() : null;
using var stopping = new CancellationTokenSource();

// The first request to stop lets what runs finish; a second ends at once.
void Stop(PosixSignalContext context)
{
    context.Cancel = !stopping.IsCancellationRequested;
    stopping.Cancel();
}

using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);

var verifier = new Verifier(TimeProvider.System);
return await App.RunAsync(
    args,
    new()
    {
        Definition = StackDefinition.Redis,
        Verification = new(
            verifier.CheckAsync,
            request => (deployment, kind, stop) => kind == DrillKind.Restore
                ? new RestoreDrill(TimeProvider.System).RunAsync(deployment, stop)
                : new Verifier(TimeProvider.System, request.Budgets, request.Journal).DrillAsync(deployment, kind, stop),
            new WorkloadRun(TimeProvider.System).RunAsync,
            verifier.CountAsync,
            verifier.HealAsync,
            verifier.DescribeAsync,
            TimeProvider.System)
        {
            StayConnected = verifier.StayConnected,
        },
        Idled = () => warmup?.Idled(),
        Terminal = Terminal.Of(Environment.GetEnvironmentVariable),
        Environment = Environment.GetEnvironmentVariable,
        WorkingDirectory = Environment.CurrentDirectory,
    },
    stopping.Token);

// The official Pulumi package brings in ASP.NET Core, whose source generator makes an undeclared Program public.
internal static partial class Program;
