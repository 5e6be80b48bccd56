using System.CommandLine;
using RedisInfra.Cli.Explaining;
using RedisInfra.Cli.Rendering;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra explain</c>: describes one setting, the code of a message, an alert or a client library, or lists all settings.</summary>
internal static class ExplainCommand
{
    public static Command Create(Services services)
    {
        var setting = new Argument<string?>("SETTING")
        {
            Description = "A setting's path, such as memory.policy or topology.sentinel.quorum, a message's code, such as stack-locked or A12, an alert, such as RedisNodeDown, or a client library, such as lettuce. Omit it to list all settings",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = new Command("explain", "Describe a setting with its default, limits and platforms, or say what the code of a message means") { setting };
        command.SetAction(parsed =>
        {
            ProjectKinds.Load(ProjectFile.TryFind(services.WorkingDirectory), stack: null, services.Terminal.Error);
            if (parsed.GetValue(setting) is { } name)
                Explain(services, name);
            else
                SettingText.WriteTree(services.Terminal.Ansi());
            return ExitCodes.Done;
        });
        return command;
    }

    // A setting wins over a code of the same name. Brackets select the code.
    private static void Explain(Services services, string name)
    {
        if (ClientLibrary.Find(name) is { } library)
        {
            services.Terminal.Out.WriteLine(LibraryText.Explanation(library));
            return;
        }

        if (AlertRules.All.FirstOrDefault(alert => alert.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } rule)
        {
            services.Terminal.Out.WriteLine($"{rule.Name}: {rule.DefaultRunbook}");
            return;
        }

        try
        {
            SettingText.Write(services.Terminal.Ansi(), StackSettings.Find(name));
        }
        catch (FormatException e)
        {
            var explanation = CodeExplanation.Find(name) ?? throw CommandException.Usage("unknown-setting", $"{name}: {e.Message}");
            services.Terminal.Out.WriteLine($"{string.Join(", ", explanation.Codes)}: {explanation.Text}");
        }
    }
}
