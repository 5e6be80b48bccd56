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
        var lines = new Option<int>("--lines", "-n") { Description = "How many lines of the end", HelpName = "N", DefaultValueFactory = _ => 100 };
        var follow = new Option<bool>("--follow", "-f") { Description = "Go on with what it says from now on, until Ctrl-C" };
        var command = new Command("logs", "Print what a node said last") { lines, follow };
        choice.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (deployment, node) = await choice.ReadOneAsync(parsed, common.Open(parsed, services), stop);
            return await Foreground.RunAsync(
                "/bin/sh", ["-c", node.Control?.Log ?? throw CliException.Usage("unsupported-on-platform", $"{node.Name}: the platform `{deployment.Platform}` has a command of its own for that, such as `kubectl logs`")],
                new Dictionary<string, string>(StringComparer.Ordinal)
                {
                    ["LINES"] = parsed.GetValue(lines).ToString(CultureInfo.InvariantCulture),
                    ["FOLLOW"] = parsed.GetValue(follow) ? "yes" : "",
                }, stop);
        });
        return command;
    }
}
