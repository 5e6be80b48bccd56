using System.CommandLine;
using System.Globalization;
using System.Net;
using System.Text.Json;
using RedisInfra.Backups;
using RedisInfra.DayTwo;
using RedisInfra.Operations;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Verifier;

/// <summary>The <c>backup</c>, <c>archive</c>, <c>backups</c> and <c>restore</c> commands, which run in a pod because the nodes are reachable only inside the cluster.</summary>
internal static class InClusterBackupCommands
{
    private static readonly Option<string> s_stack = new("--stack")
    {
        Description = "The stack's name, under which backups are kept",
        HelpName = "NAME",
        Required = true,
    };

    private static readonly Option<string> s_location = new("--to", "--from")
    {
        Description = "The backup location, as JSON (`backup.to` of a stack file)",
        HelpName = "JSON",
        Required = true,
    };

    // Every command accepts this option, so that a backup pod's arguments can be reused with only the verb changed.
    private static readonly Option<int> s_keep = new("--keep")
    {
        Description = "How many backups to keep, including the new one",
        HelpName = "N",
        DefaultValueFactory = _ => 7,
    };

    public static Option<string> Protocol { get; } =
        new Option<string>(BackupCronJob.ProtocolOption) { Hidden = true }.AcceptOnlyFromAmong(BackupCronJob.Protocol);

    public static Command Take()
    {
        var target = new DeploymentArguments();
        var command = new Command("backup", "Takes a backup") { s_stack, s_location, s_keep };
        target.AddTo(command);
        command.SetAction((parsed, stop) => RunAndReportAsync(async () =>
        {
            var deployment = await target.ReadAsync(parsed, stop);
            var store = StoreOf(parsed);
            await using var progress = PodProgress.Start("finding the shards");
            var run = new BackupRun(parsed.GetRequiredValue(s_stack), store, TimeProvider.System)
            {
                Owner = await ClusterBackupOwner.ReadInPodAsync(deployment, stop),
                Progress = progress.Report,
                Warn = Console.Error.WriteLine,
            };
            var backup = await run.TakeAsync(deployment, parsed.GetValue(s_keep), stop);
            return string.Create(CultureInfo.InvariantCulture, $"{deployment.Name}: {backup.Keys} keys backed up: {store.Address}/{backup.Path}");
        }));
        return command;
    }

    public static Command Archive()
    {
        var target = new DeploymentArguments();
        var days = new Option<int?>("--days") { Description = "How many days back a restore must reach; default: 7", HelpName = "N" };
        var metrics = new Option<int?>("--metrics-port") { Description = "The port on which to serve the archive's lag", HelpName = "PORT" };
        var command = new Command("archive", "Stores the deployment's replication streams until it is stopped")
        {
            s_stack, s_location, s_keep, days, metrics,
        };
        target.AddTo(command);
        command.SetAction((parsed, stop) => RunAndReportAsync(async () =>
        {
            var archiver = new Archiver(parsed.GetRequiredValue(s_stack), () => Task.FromResult(StoreOf(parsed)), TimeProvider.System)
            {
                Identify = ClusterBackupOwner.ReadInPodAsync,
                Days = parsed.GetValue(days),
                MetricsAddress = parsed.GetValue(metrics) is { } port ? new(IPAddress.Any, port) : null,
                Print = Console.WriteLine,
                Warn = Console.Error.WriteLine,
            };
            await archiver.RunAsync(await target.ReadAsync(parsed, stop), token => target.ReadAsync(parsed, token), stop);
            return null;
        }));
        return command;
    }

    public static Command List()
    {
        var target = new DeploymentArguments();
        var json = new Option<bool>("--json") { Description = "Print each manifest as one line of JSON" };
        var archives = new Option<bool>("--archives") { Description = "With --json, also print the moments that the archive can restore" };
        var command = new Command("backups", "Lists the deployment's backups, newest first") { s_stack, s_location, s_keep, Protocol, json, archives };
        target.AddTo(command);
        command.SetAction((parsed, stop) => RunAndReportAsync(async () =>
        {
            var deployment = await target.ReadAsync(parsed, stop);
            var listing = await BackupListing.ReadAsync(
                StoreOf(parsed), parsed.GetRequiredValue(s_stack), deployment.Name, parsed.GetValue(archives), Console.WriteLine, stop);
            return string.Join('\n', parsed.GetValue(json)
                ? listing.ToLines()
                : listing.Backups.Select(backup => string.Create(CultureInfo.InvariantCulture, $"{backup.Id}: {backup.Keys} keys, {backup.Bytes} bytes")));
        }));
        return command;
    }

    public static Command Restore()
    {
        var target = new DeploymentArguments();
        var name = new Option<string?>("--backup") { Description = "The backup to restore; default: the newest that has keys", HelpName = "BACKUP" };
        var overwrite = new Option<bool>("--overwrite")
        {
            Description = "Replace the deployment's keys and function libraries, after checking that the new data can be loaded",
        };
        var convert = new Option<bool>("--convert")
        {
            Description = "Convert values that the deployment's server can't read, as between Redis 8 and Valkey 9",
        };
        var match = new Option<string?>("--match") { Description = "Restore only matching keys. Existing keys are kept, unless --overwrite is given", HelpName = "PATTERN" };
        var at = new Option<string?>("--at") { Description = "The moment to restore. It needs the container that `redisinfra restore --in-cluster` adds", HelpName = "TIME" };
        var archive = new Option<string?>("--archive") { Description = "With --at, another deployment's archive", HelpName = "STACK/DEPLOYMENT" };
        var leaveOut = new Option<string[]>(LeaveOut.Option) { Description = "A part that the restore may leave out", HelpName = "PART" };
        leaveOut.AcceptOnlyFromAmong([.. LeaveOut.Names]);
        var command = new Command("restore", "Writes a backup's keys to the deployment")
        {
            s_stack, s_location, s_keep, Protocol, name, at, archive, match, overwrite, convert, leaveOut,
        };
        target.AddTo(command);
        command.SetAction((parsed, stop) => RunAndReportAsync(async () =>
        {
            using var sidecar = parsed.GetValue(at) is null ? null : new ReplaySidecar(Path.GetTempPath(), TimeProvider.System);
            var deployment = await target.ReadAsync(parsed, stop);
            var request = new RestoreRequest(parsed.GetValue(name), parsed.GetValue(match), parsed.GetValue(overwrite), parsed.GetValue(convert))
            {
                LeavesOut = LeaveOut.Parse(parsed.GetValue(leaveOut) ?? []),
            }.ToMoment(parsed.GetValue(at), parsed.GetValue(archive), TimeProvider.System);
            var restore = new DeploymentRestore(StoreOf(parsed), parsed.GetRequiredValue(s_stack), deployment, TimeProvider.System)
            {
                Owner = await ClusterBackupOwner.ReadInPodAsync(deployment, stop),
                RequireScratch = bytes => ScratchShortage.Require(bytes, Environment.GetEnvironmentVariable(ScratchShortage.Variable)),
                View = new LogProgressView(Console.WriteLine, TimeProvider.System) { Title = JobLog.ProgressTitle },
                Print = Console.WriteLine,
                Warn = Console.Error.WriteLine,
                TemporaryServer = sidecar is null ? null : sidecar.LoadAsync,
            };
            await restore.RunAsync(request, confirm: () => true, stop);
            return null;
        }));
        return command;
    }

    private static IBackupStore StoreOf(ParseResult parsed) =>
        BackupStores.Open(JsonSerializer.Deserialize<BackupTarget>(parsed.GetRequiredValue(s_location), JsonSerializerOptions.Web)!);

    private static async Task<int> RunAndReportAsync(Func<Task<string?>> work)
    {
        try
        {
            if (await work() is { } result)
                Console.WriteLine(result);
            return 0;
        }
        catch (Exception e) when (e is BackupException or InterruptedException or CommandException)
        {
            Console.Error.WriteLine(e.Message);
            return 1;
        }
    }
}
