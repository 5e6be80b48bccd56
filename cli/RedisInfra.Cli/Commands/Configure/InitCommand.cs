using System.CommandLine;
using RedisInfra.Engine.State;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra init</c>: creates a stack file, and a project if there is none.</summary>
internal static class InitCommand
{
    public static Command Create(Services services)
    {
        var stack = new Option<string?>("--stack", "-s") { Description = "The new stack's name", HelpName = "NAME" };
        var platform = new Option<string?>("--platform") { Description = "The platform to deploy to", HelpName = string.Join('|', StackKinds.Platforms) };
        var topology = new Option<string?>("--topology") { Description = "The Redis topology", HelpName = string.Join('|', StackKinds.Topologies) };
        var memory = new Option<string?>("--memory") { Description = "The memory limit of each node, such as 256Mi", HelpName = "SIZE" };
        var common = new CommonOptions();
        var command = new Command("init", "Create a stack file from the options, or by answering four questions") { stack, platform, topology, memory };
        common.AddDirectoryTo(command);
        command.SetAction(parsed =>
        {
            var name = Ask(services, "What is the stack called?", parsed.GetValue(stack), "local", []);
            var platformKind = Ask(services, "Where does it run?", parsed.GetValue(platform), "local", StackKinds.Platforms);
            var defaultTopology = StarterStackFile.TopologyFor(platformKind);
            var topologyKind = Ask(services, "Which topology?", parsed.GetValue(topology), defaultTopology, StackKinds.Topologies);
            var size = Ask(services, "How much memory may a node use?", parsed.GetValue(memory), "128Mi", []);
            return Write(services, common.DirectoryOf(parsed, services), new(name, platformKind, topologyKind, size));
        });
        return command;
    }

    private static int Write(Services services, string directory, StarterStackFile stack)
    {
        var project = ProjectFile.TryFind(directory) ?? ProjectFile.New(directory);
        var path = project.StackFile(StatePaths.Of(project.StateDirectory, stack.Name).Stack); // validates the stack's name
        if (File.Exists(path))
            throw CommandException.Usage("stack-exists", $"{path}: already exists. Choose another name with --stack, or edit this stack with `redisinfra config set`");

        // Validate the settings before any file is written.
        var text = stack.Text;
        var stackFile = StackFile.Of(project, path, YamlFile.Parse(text, path), [], decrypt: null);
        services.Definition.Read(stackFile.Values, project.Directory, stack.Name);

        (string Path, string Text)[] files =
        [
            (path, text),
            (Path.Combine(project.Directory, ProjectFile.FileName), ProjectFile.StarterText),
            (Path.Combine(Path.GetDirectoryName(path)!, SchemaCommand.FileName), SchemaCommand.Text + Environment.NewLine),
        ];
        foreach (var (file, content) in files)
        {
            if (File.Exists(file))
                continue;
            File.WriteAllText(file, content.ReplaceLineEndings("\n"));
            services.Terminal.Out.WriteLine($"Written: {Path.GetRelativePath(services.WorkingDirectory, file)}");
        }

        services.Terminal.Out.WriteLine(stack.Next);
        return ExitCodes.Done;
    }

    /// <summary>Returns the option's value if it was given. Otherwise asks on the terminal, or returns the default if there is no terminal.</summary>
    /// <param name="choices">The valid answers. If it is empty, any answer is valid.</param>
    private static string Ask(Services services, string question, string? given, string defaultValue, IReadOnlyList<string> choices)
    {
        bool IsValid(string value) => choices.Count == 0 || choices.Contains(value, StringComparer.Ordinal);

        if (given is not null)
            return IsValid(given) ? given : throw CommandException.Usage("unknown-value", $"{given}: {NameSuggestions.Message("value", given, choices)}");

        var terminal = services.Terminal;
        if (!terminal.Interactive)
            return defaultValue;

        var listedChoices = choices.Count == 0 ? "" : $" {string.Join(", ", choices)}";
        while (true)
        {
            terminal.Out.Write($"{question}{listedChoices} [{defaultValue}] ");
            var answer = terminal.ReadLine()?.Trim() is { Length: > 0 } text ? text : defaultValue;
            if (IsValid(answer))
                return answer;
            terminal.Out.WriteLine($"{answer}: {NameSuggestions.Message("answer", answer, choices)}");
        }
    }
}
