using System.CommandLine;
using System.Globalization;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra logs</c></summary>
internal static class LogsCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var choice = new NodeChoice();
        var lines = new Option<int>("--lines", "-n") { Description = "How many of the most recent lines to print", HelpName = "N", DefaultValueFactory = _ => 100 };
        var follow = new Option<bool>("--follow", "-f") { Description = "Keep printing new lines until Ctrl-C" };
        var command = new Command("logs", "Print a node's log") { lines, follow };
        choice.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (deployment, node) = await choice.ReadOneAsync(parsed, common.Open(parsed, services), stop);
            return await Foreground.RunAsync(
                "/bin/sh", ["-c", node.Control?.Log ?? throw CliException.Usage("unsupported-on-platform", $"{node.Name}: can't read logs on platform `{deployment.Platform}`. Use its own tool, such as `kubectl logs`")],
                new Dictionary<string, string>(StringComparer.Ordinal)
                {
                    ["LINES"] = parsed.GetValue(lines).ToString(CultureInfo.InvariantCulture),
                    ["FOLLOW"] = parsed.GetValue(follow) ? "yes" : "",
                }, stop);
        });
        return command;
    }
}
