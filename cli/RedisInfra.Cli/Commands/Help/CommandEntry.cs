using System.CommandLine;

namespace RedisInfra.Cli.Commands;

/// <summary>One command in the <see cref="CommandCatalog"/>.</summary>
/// <param name="Summary">The command's line in the list of commands.</param>
/// <param name="Examples">Command lines without the program's name, for the command and for its subcommands.</param>
internal sealed record CommandEntry(Func<Services, Command> Create, string Summary, params string[] Examples)
{
    public string Name => Examples[0].Split(' ')[0];
}
