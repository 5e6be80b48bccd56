using System.CommandLine;
using Microsoft.Win32.SafeHandles;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra logs</c>: prints the log of a node, or the merged logs of several.</summary>
internal static class LogsCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var choice = new NodeChoice();
        var lines = new Option<int>("--lines", "-n")
        {
            Description = "How many of each node's most recent lines to print",
            HelpName = "N",
            DefaultValueFactory = _ => 100,
        };
        var follow = new Option<bool>("--follow", "-f") { Description = "Keep printing new lines until Ctrl-C" };
        var command = new Command("logs", "Print a node's log, or the logs of all nodes in time order") { lines, follow };
        choice.AddWithArgumentTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (_, stack) = await common.FindAsync(parsed, services, stop);
            var (count, follows) = (parsed.GetValue(lines), parsed.GetValue(follow));
            var sources = new List<LogSource>();
            foreach (var (deployment, nodes) in choice.ReadSupported(parsed, stack, DayTwoOperation.Logs))
            {
                var maintenance = NodeMaintenance.Of(deployment, services.Time);
                sources.AddRange(nodes.Select(node => new LogSource(
                    node.Name, (onLine, reading) => maintenance.ReadLogAsync(node, count, follows, onLine, reading))));
            }

            var succeeded = follows
                ? await FollowAsync(sources, services, stop)
                : await new MergedLog(sources, services.Terminal.Out, services.Terminal.Fail, services.Time).PrintAsync(stop);
            return succeeded ? ExitCodes.Done : ExitCodes.Failed;
        });
        return command;
    }

    private static async Task<bool> FollowAsync(List<LogSource> sources, Services services, CancellationToken stop)
    {
        try
        {
            await using var pipe = OpenOutputPipe();
            return await new MergedLog(sources, pipe ?? services.Terminal.Out, services.Terminal.Fail, services.Time).FollowAsync(stop);
        }
        catch (IOException)
        {
            return true; // the reader has seen enough, as in `logs --follow | grep -m 1`
        }
    }

    /// <summary>Returns standard output if it is a pipe. The console's own writer does not report that a pipe was closed.</summary>
    private static StreamWriter? OpenOutputPipe()
    {
        if (OperatingSystem.IsWindows() || !Console.IsOutputRedirected)
            return null;
        var output = new FileStream(new SafeFileHandle(1, ownsHandle: false), FileAccess.Write, bufferSize: 0);
        if (!output.CanSeek)
            return new(output);
        output.Dispose();
        return null;
    }
}
