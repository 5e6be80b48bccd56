using System.Collections.Immutable;
using System.CommandLine;
using RedisInfra.Cli.Project;
using RedisInfra.Cli.Rendering;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra explain</c></summary>
internal static class ExplainCommand
{
    public static Command Create(Services services)
    {
        var setting = new Argument<string?>("SETTING") { Description = "Its path, as memory.policy or topology.sentinel.quorum; without it, all there are", Arity = ArgumentArity.ZeroOrOne };
        var command = new Command("explain", "Say what a setting is, its default, its limits and why, and which platforms have it") { setting };
        command.SetAction(parsed =>
        {
            ProjectKinds.Load(services);
            var console = services.Terminal.Ansi();
            if (parsed.GetValue(setting) is { } path)
                SettingText.Write(console, Find(path));
            else
                SettingText.WriteTree(console);
            return ExitCodes.Done;
        });
        return command;
    }

    private static ImmutableArray<SettingPlace> Find(string path)
    {
        try
        {
            return StackSettings.Find(path);
        }
        catch (FormatException e)
        {
            throw CliException.Usage("unknown-setting", $"{path}: {e.Message}");
        }
    }
}
