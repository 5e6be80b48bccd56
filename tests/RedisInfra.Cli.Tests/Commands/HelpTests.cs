using System.CommandLine;
using System.CommandLine.Parsing;
using RedisInfra.Cli.Commands;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The list of commands, each command's help, and the version.</summary>
[Runs(Needs.Linux)]
public sealed class HelpTests : IDisposable
{
    private readonly ProjectRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("", "--help")]
    [InlineData("help", "-h")]
    [InlineData("help render", "render --help")]
    [InlineData("help config set", "config set --help")]
    [InlineData("version", "--version")]
    public async Task A_command_prints_the_same_as_its_option(string command, string option) =>
        Assert.Equal(await OutputOfAsync(option), await OutputOfAsync(command));

    [Fact]
    public async Task The_list_of_commands_has_every_command_in_a_group()
    {
        var help = await OutputOfAsync("");
        Snapshot.Matches(help, "help.verified.txt");
        Assert.Equal(CommandTree.Create().Subcommands.Select(command => command.Name), CommandCatalog.Entries.Select(entry => entry.Name));
    }

    [Fact]
    public async Task A_commands_help_has_its_usage_examples_arguments_and_options() =>
        Snapshot.Matches(await OutputOfAsync("help connect"), "help-connect.verified.txt");

    [Fact]
    public async Task Every_commands_help_has_an_example_and_fits_100_columns()
    {
        foreach (var path in PathsBelow(CommandTree.Create()))
        {
            var help = await OutputOfAsync($"help {path}");
            Assert.Contains($"Examples:\n  redisinfra {path}", help, StringComparison.Ordinal);
            Assert.All(help.Split('\n'), line => Assert.True(line.Length <= 100, line));
        }
    }

    [Fact]
    public void Every_example_is_a_valid_use_of_its_command()
    {
        var root = CommandTree.Create();
        foreach (var entry in CommandCatalog.Entries)
        {
            Assert.All(entry.Examples, example =>
            {
                var parsed = root.Parse(example);
                Assert.Empty(parsed.Errors);
                Assert.Equal(entry.Name, CommandCatalog.PathOf(parsed.CommandResult.Command).Split(' ')[0]);

                // The parser would take an unknown option for an argument.
                var beforeDoubleDash = parsed.Tokens.TakeWhile(token => token.Value != "--");
                Assert.DoesNotContain(beforeDoubleDash, token => token.Value.StartsWith('-') && token.Type != TokenType.Option);
            });
        }
    }

    [Fact]
    public async Task Help_for_an_unknown_command_suggests_a_command()
    {
        Assert.Equal(2, await _rig.RunAsync("help", "config", "sett"));
        MessageAssert.Contains("error: sett: ... `set`", _rig.Error);
    }

    private static IEnumerable<string> PathsBelow(Command parent) =>
        parent.Subcommands.SelectMany(command => PathsBelow(command).Prepend(CommandCatalog.PathOf(command)));

    private async Task<string> OutputOfAsync(string line)
    {
        Assert.Equal(0, await _rig.RunAsync(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
        Assert.NotEmpty(_rig.Out);
        return _rig.Out;
    }
}
