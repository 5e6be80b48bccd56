using System.CommandLine;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra help</c>: prints the same as a command's <c>--help</c>.</summary>
internal static class HelpCommand
{
    public static Command Create(Services services)
    {
        var words = new Argument<string[]>("COMMAND")
        {
            Description = "The command to describe. Omit it to list all commands",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var command = new Command("help", "Show a command's options and examples") { words };
        command.SetAction(parsed =>
        {
            var described = (parsed.GetValue(words) ?? []).Aggregate(parsed.RootCommandResult.Command, SubcommandOf);
            HelpText.Write(services.Terminal.Ansi(), described);
            return ExitCodes.Done;
        });
        return command;
    }

    private static Command SubcommandOf(Command parent, string name) =>
        parent.Subcommands.FirstOrDefault(command => command.Name == name)
        ?? throw CommandException.Usage($"{name}: {NameSuggestions.Message("command", name, parent.Subcommands.Select(c => c.Name))}");
}
