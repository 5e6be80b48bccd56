using System.CommandLine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra version</c>: prints the same as <c>--version</c>.</summary>
internal static class VersionCommand
{
    public static Command Create(Services services)
    {
        var command = new Command("version", "Print the CLI's version");
        command.SetAction(parsed => parsed.RootCommandResult.Command.Parse("--version").Invoke(new() { Output = services.Terminal.Out }));
        return command;
    }
}
