using System.CommandLine;
using System.Text.Json;
using RedisInfra.Backups;
using RedisInfra.DayTwo;
using RedisInfra.Operations;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Verifier;

/// <summary>The <c>import</c> and <c>compare</c> commands, which run in a pod because the source's nodes are reachable only inside the cluster.</summary>
internal static class InClusterImportCommands
{
    public static Command Import() =>
        Create(ImportJobs.Import, "Copies another Redis into the deployment", (import, stop) => import.FromServerAsync(stop));

    public static Command Compare() =>
        Create(ImportJobs.Compare, "Compares the deployment with another Redis", (import, stop) => import.CompareAsync(stop));

    private static Command Create(string name, string description, Func<DeploymentImport, CancellationToken, Task> run)
    {
        var target = new DeploymentArguments();
        var requestFile = new Argument<FileInfo>("REQUEST") { Description = "The source and the options, as JSON" };
        var command = new Command(name, description) { InClusterBackupCommands.Protocol };
        target.AddTo(command);
        command.Arguments.Add(requestFile);
        command.SetAction(async (parsed, stop) =>
        {
            if (await ReadRequestAsync(parsed.GetRequiredValue(requestFile), stop) is not { } request)
                return 1;
            var deployment = await target.ReadAsync(parsed, stop);
            if (name == ImportJobs.Import)
                WarnOfSmallDisk(deployment);
            var import = new DeploymentImport(deployment, request, TimeProvider.System)
            {
                View = new LogProgressView(Console.WriteLine, TimeProvider.System) { Title = JobLog.ProgressTitle },
                Print = Console.WriteLine,
                Warn = warning => Write(PodReport.WarningPrefix, warning),
                IsCutOverRequested = () => File.Exists(ImportPod.CutOverFile),
            };
            try
            {
                await run(import, stop);
                return 0;
            }
            catch (Exception e) when (e is BackupException or InterruptedException)
            {
                Write(PodReport.ErrorPrefix, e.Message);
                return 1;
            }
        });
        return command;
    }

    // The source's size is not known yet, but its data must fit into the deployment.
    private static void WarnOfSmallDisk(RunningDeployment deployment)
    {
        var capacity = deployment.MemoryLimit * deployment.DataNodes.Count(node => node.Role == NodeRole.Primary);
        var free = new DriveInfo(Path.GetTempPath()).AvailableFreeSpace;
        if (free < capacity)
        {
            Write(PodReport.WarningPrefix, $"the pod's disk has {free / 1e6:#,0} MB free, and a copy of the source can take "
                + $"{capacity / 1e6:#,0} MB. If the disk fills up, Kubernetes evicts the import [scratch-too-small]");
        }
    }

    private static async Task<ImportRequest?> ReadRequestAsync(FileInfo file, CancellationToken stop)
    {
        try
        {
            return ImportRequest.FromJson(await File.ReadAllTextAsync(file.FullName, stop));
        }
        catch (JsonException e)
        {
            Write(PodReport.ErrorPrefix, $"the verifier image is from another release, and does not know the option {e.Path}. Run `redisinfra image`, and deploy [{TemporaryJob.Failed}]");
            return null;
        }
    }

    // All lines go to one stream, because a container runtime keeps their order only within one.
    private static void Write(string prefix, string message) => Console.WriteLine(prefix + message.ReplaceLineEndings($"\n{prefix}"));
}
