using System.CommandLine;
using RedisInfra.Backups;
using RedisInfra.Cli.Commands;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Generates the reference of the CLI from its commands.</summary>
internal static class CliReference
{
    private static readonly string[] s_sharedOptions = ["--stack", "--cwd", "--config", "--targets", "--kubeconfig", "--context"];

    private static readonly string[] s_header = ["Argument or option", "Meaning"];

    public static ReferencePage Create()
    {
        var root = CommandTree.Create();
        var shared = root.Subcommands.Single(command => command.Name == "status").Options.Where(option => s_sharedOptions.Contains(option.Name, StringComparer.Ordinal)).ToList();

        var page = new ReferencePage("CLI reference", "the commands in cli/RedisInfra.Cli");
        page.Add("Without `--stack NAME`, commands use the project's only stack, or `local` if it has several. They ignore `pulumi stack select`.\n"
            + "For tab completion in bash, run `source <(./redisinfra completion bash)`.");
        page.AddTable(["Task", "Commands"], CommandCatalog.Groups.Select(Row));
        page.Add("## Exit codes");
        page.AddTable(["Exit code", "Meaning"],
        [
            [$"{ExitCodes.Done}", "Success."],
            [$"{ExitCodes.Failed}", "A deployment, its verification or the Pulumi CLI failed."],
            [$"{ExitCodes.Usage}", "Invalid usage or configuration. Nothing was started."],
            [$"{ExitCodes.Differs}", "`drift` found a difference, or `preview --detailed-exitcode` found changes."],
        ]);
        page.Add("## Shared options");
        page.AddTable(s_header, shared.Select(Row));
        foreach (var command in root.Subcommands)
            AddCommand(page, command, "", shared);
        page.Add("## Parts to leave out");
        page.Add("`restore`, `import` and `compare` fail if their result would lack one of these parts, unless you name it with `--leave-out`.");
        page.AddValues<DataParts>("Part", part => LeaveOut.NamesOf(part).Single());
        return page;
    }

    private static void AddCommand(ReferencePage page, Command command, string parent, List<Option> shared)
    {
        if (command.Hidden)
            return;

        var options = command.Options.Where(option => !option.Hidden)
            .ToLookup(option => shared.Exists(other => other.Name == option.Name && other.Description == option.Description));
        page.Add($"## {parent}{command.Name}");
        page.Add($"{command.Description}.");
        page.Add($"```sh\n{string.Join('\n', CommandCatalog.ExamplesOf(parent + command.Name))}\n```");
        page.AddTable(s_header, command.Arguments.Select(argument => new[] { $"`{argument.Name.ToUpperInvariant()}`", argument.Description ?? "" }).Concat(options[false].Select(Row)));
        if (options[true].Any())
            page.Add($"[Shared options](#shared-options): {string.Join(", ", options[true].Select(option => $"`{option.Name}`"))}.");
        foreach (var below in command.Subcommands)
            AddCommand(page, below, $"{command.Name} ", shared);
    }

    private static string[] Row(CommandGroup group) =>
        [group.Title, string.Join(", ", group.Commands.Select(entry => $"[`{entry.Name}`](#{entry.Name})"))];

    private static string[] Row(Option option)
    {
        var value = option.ValueType == typeof(bool) ? "" : $" {option.HelpName ?? "VALUE"}";
        return [$"`{string.Join(", ", option.Aliases.Prepend(option.Name))}{value}`", option.Description ?? ""];
    }
}
