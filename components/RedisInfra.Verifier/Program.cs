// The entry point of the verification image. It checks, drills, backs up, restores or imports to one deployment from inside the nodes' network.
// The exit code is 0 on success and 1 on failure.
using System.CommandLine;
using RedisInfra.DayTwo;
using RedisInfra.Topology;
using RedisInfra.Verifier;

var target = new DeploymentArguments();
var drill = new Option<DrillKind[]>("--drill")
{
    Description = "Also run this drill, while a client writes",
    HelpName = string.Join('|', Enum.GetValues<DrillKind>().Select(WireName.Of)),
};
var probe = new Option<FileInfo?>("--probe") { Description = "File with a URL that the drills poll", HelpName = "FILE" };
var command = new RootCommand("Checks a Redis deployment, and drills its failover")
{
    drill,
    probe,
    InClusterImportCommands.Import(),
    InClusterImportCommands.Compare(),
    InClusterBackupCommands.Take(),
    InClusterBackupCommands.Archive(),
    InClusterBackupCommands.List(),
    InClusterBackupCommands.Restore(),
};
target.AddTo(command);
command.SetAction(async (parsed, stop) =>
{
    var deployment = await target.ReadAsync(parsed, stop);
    if (parsed.GetValue(probe) is { } file)
        deployment = deployment with { Probe = await File.ReadAllTextAsync(file.FullName, stop) };
    return await InClusterVerification.RunAsync(deployment, [.. parsed.GetValue(drill) ?? []], stop);
});

// By default, the library exits 2 s after SIGTERM. An interrupted cut-over may need longer to make its source take writes again,
// and the archiver to upload its last segments.
var invocation = new InvocationConfiguration { ProcessTerminationTimeout = TimeSpan.FromSeconds(ImportPod.StopSeconds) };
return await command.Parse(args).InvokeAsync(invocation);
