using System.CommandLine;
using RedisInfra.Cli.Rendering;
using Spectre.Console;

namespace RedisInfra.Cli.Commands;

/// <summary>Prints the list of commands, or the help of one command.</summary>
internal static class HelpText
{
    /// <summary>A longer list of choices moves into the description, so that it does not widen the column of names.</summary>
    private const int MaxChoicesLength = 16;

    public static void Write(IAnsiConsole console, Command command)
    {
        console.Write(new PageWidth(new Text($"{command.Description}.\n")));
        if (command is RootCommand)
            WriteCommandList(console);
        else
            WriteCommand(console, command);
    }

    private static void WriteCommandList(IAnsiConsole console)
    {
        WriteSection(console, "Usage", ["redisinfra COMMAND [OPTIONS]"]);
        var nameWidth = CommandCatalog.Entries.Max(entry => entry.Name.Length);
        foreach (var group in CommandCatalog.Groups)
            WriteSection(console, group.Title, [.. group.Commands.Select(entry => (entry.Name.PadRight(nameWidth), entry.Summary))]);
        console.WriteLine();
        console.WriteLine("Run `redisinfra help COMMAND` for a command's options and examples.");
    }

    private static void WriteCommand(IAnsiConsole console, Command command)
    {
        var path = CommandCatalog.PathOf(command);
        var options = command.Options.Where(option => !option.Hidden).Select(RowOf);
        WriteSection(console, "Usage", [UsageOf(path, command)]);
        WriteSection(console, "Examples", CommandCatalog.ExamplesOf(path));
        WriteSection(console, "Commands", [.. command.Subcommands.Select(below => (below.Name, below.Description ?? ""))]);
        WriteSection(console, "Arguments", [.. command.Arguments.Select(argument => (NameOf(argument), argument.Description ?? ""))]);
        WriteSection(console, "Options", [.. options, ("-h, --help", "Show this help")]);
    }

    private static string UsageOf(string path, Command command)
    {
        var operands = command.Subcommands.Count > 0 ? ["COMMAND"] : command.Arguments.Select(UsageOf);
        return string.Join(' ', ["redisinfra", path, .. operands, "[OPTIONS]"]);
    }

    private static string UsageOf(Argument argument)
    {
        var name = argument.Arity.MaximumNumberOfValues > 1 ? $"{NameOf(argument)}..." : NameOf(argument);
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    private static string NameOf(Argument argument) => argument.Name.ToUpperInvariant();

    private static (string Name, string Description) RowOf(Option option)
    {
        var names = string.Join(", ", option.Aliases.Append(option.Name));
        var description = option.Description ?? "";
        if (option.ValueType == typeof(bool))
            return (names, description);

        if (option.Required)
            description += " (required)";
        if (option.HasDefaultValue)
            description += $" (default: {option.GetDefaultValue()})";
        var value = option.HelpName ?? "VALUE";
        return value.Length > MaxChoicesLength && value.Contains('|', StringComparison.Ordinal)
            ? ($"{names} NAME", $"{description}. One of: {string.Join(", ", value.Split('|'))}")
            : ($"{names} {value}", description);
    }

    private static void WriteSection(IAnsiConsole console, string title, IEnumerable<string> lines)
    {
        WriteHeading(console, title);
        foreach (var line in lines)
            console.WriteLine($"  {line}");
    }

    private static void WriteSection(IAnsiConsole console, string title, List<(string Name, string Description)> rows)
    {
        if (rows.Count == 0)
            return;
        WriteHeading(console, title);
        console.Write(new PageWidth(FactGrid.Of(rows)));
    }

    private static void WriteHeading(IAnsiConsole console, string title)
    {
        console.WriteLine();
        console.MarkupLine($"[bold]{Markup.Escape(title)}:[/]");
    }
}
