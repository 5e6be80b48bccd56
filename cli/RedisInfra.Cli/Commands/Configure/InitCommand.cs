using System.CommandLine;
using RedisInfra.Engine;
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
        var from = new Option<string?>("--from")
        {
            Description = "A running Redis, as for import, whose topology, size, users and directives the stack should have",
            HelpName = "URL",
        };
        var source = new SourceOptions();
        var common = new CommonOptions();
        var command = new Command("init", "Create a stack file from the options, from a running Redis, or by answering four questions")
        {
            stack, platform, topology, memory, from,
        };
        source.AddTo(command);
        common.AddDirectoryTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var server = parsed.GetValue(from) is { } url
                ? source.Apply(ImportUrl.ParseServer(url, services.WorkingDirectory), parsed, services)
                : null;
            if (server is null)
                SourceOptions.Refuse(parsed, source.All, "needs --from");
            var name = Ask(services, "What is the stack called?", parsed.GetValue(stack), "local", []);
            var platformKind = Ask(services, "Where does it run?", parsed.GetValue(platform), "local", StackKinds.Platforms);
            var directory = common.DirectoryOf(parsed, services);
            var project = ProjectFile.TryFind(directory) ?? ProjectFile.New(directory, NewProjectName.For(directory));
            var path = PathOfNewStack(project, name);

            DeploymentConfig Validate(StarterStackFile file) => services.Definition.Read(
                StackFile.Of(project, path, YamlFile.Parse(file.Text, path), [], decrypt: null).Values, project.Directory, name)
                .Deployments.Single(deployment => deployment.Name == StarterStackFile.Deployment);

            if (server is not null)
            {
                var givenTopology = parsed.GetValue(topology) is { } kind ? RequireChoice(kind, StackKinds.Topologies) : null;
                var adoption = new ServerAdoption(name, platformKind) { Topology = givenTopology, Memory = parsed.GetValue(memory) };
                return Write(services, project, path, await adoption.RunAsync(server, Validate, services.Time, stop));
            }

            var defaultTopology = StarterStackFile.TopologyFor(platformKind);
            var topologyKind = Ask(services, "Which topology?", parsed.GetValue(topology), defaultTopology, StackKinds.Topologies);
            var size = Ask(services, "How much memory may a node use?", parsed.GetValue(memory), "128Mi", []);
            var starter = new StarterStackFile(name, platformKind, topologyKind, size);
            Validate(starter);
            return Write(services, project, path, starter);
        });
        return command;
    }

    private static string PathOfNewStack(ProjectFile project, string name)
    {
        var path = project.StackFile(StatePaths.Of(project.StateDirectory, name).Stack); // validates the stack's name
        if (File.Exists(path))
            throw CommandException.Usage("stack-exists", $"{path}: already exists. Choose another name with --stack, or edit this stack with `redisinfra config set`");
        return path;
    }

    private static int Write(Services services, ProjectFile project, string path, StarterStackFile stack)
    {
        foreach (var warning in stack.Warnings)
            services.Terminal.Error.WriteLine($"warning: {StarterStackFile.Printable(warning)}");
        (string Path, string Text)[] files =
        [
            (path, stack.Text),
            (Path.Combine(project.Directory, ProjectFile.FileName), project.StarterText),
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

    private static bool IsChoice(string value, IReadOnlyList<string> choices) => choices.Count == 0 || choices.Contains(value, StringComparer.Ordinal);

    private static string RequireChoice(string given, IReadOnlyList<string> choices) => IsChoice(given, choices)
        ? given
        : throw CommandException.Usage("unknown-value", $"{given}: {NameSuggestions.Message("value", given, choices)}");

    /// <summary>Returns the option's value if it was given. Otherwise asks on the terminal, or returns the default if there is no terminal.</summary>
    /// <param name="choices">The valid answers. If it is empty, any answer is valid.</param>
    private static string Ask(Services services, string question, string? given, string defaultValue, IReadOnlyList<string> choices)
    {
        if (given is not null)
            return RequireChoice(given, choices);

        var terminal = services.Terminal;
        if (!terminal.Interactive)
            return defaultValue;

        var listedChoices = choices.Count == 0 ? "" : $" {string.Join(", ", choices)}";
        while (true)
        {
            terminal.Out.Write($"{question}{listedChoices} [{defaultValue}] ");
            var answer = terminal.ReadLine()?.Trim() is { Length: > 0 } text ? text : defaultValue;
            if (IsChoice(answer, choices))
                return answer;
            terminal.Out.WriteLine($"{answer}: {NameSuggestions.Message("answer", answer, choices)}");
        }
    }
}
