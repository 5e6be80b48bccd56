using System.CommandLine;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Commands;

/// <summary>The options that select the project and the stack, and override settings.</summary>
internal sealed class CommonOptions
{
    private readonly Option<string> _stack = new("--stack", "-s")
    {
        Description = "The stack to use, configured in Pulumi.NAME.yaml. A project with only one stack uses that stack",
        HelpName = "NAME",
        DefaultValueFactory = _ => DefaultStack.Name,
    };

    private readonly Option<string[]> _config = new("--config", "-c")
    {
        Description = "Override one setting for this run, such as -c redisinfra:deployments.cache.memory.limit=256Mi",
        HelpName = "KEY=VALUE",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string?> _directory = new("--cwd")
    {
        Description = "Run as if started in this directory",
        HelpName = "DIR",
    };

    public void AddTo(Command command)
    {
        AddWithoutOverridesTo(command);
        command.Options.Add(_config);
    }

    /// <summary>Adds <c>--stack</c> and <c>--cwd</c> without <c>--config</c>, for commands that deploy nothing.</summary>
    public void AddWithoutOverridesTo(Command command)
    {
        command.Options.Add(_stack);
        AddDirectoryTo(command);
    }

    /// <summary>Adds only <c>--cwd</c>, for commands that work on the whole project.</summary>
    public void AddDirectoryTo(Command command) => command.Options.Add(_directory);

    public string DirectoryOf(ParseResult parsed, Services services) => services.PathOf(parsed.GetValue(_directory) ?? ".");

    public ProjectFile FindProject(ParseResult parsed, Services services) => ProjectFile.Find(DirectoryOf(parsed, services));

    public bool IsStackGiven(ParseResult parsed) => parsed.GetResult(_stack) is { Implicit: false };

    /// <param name="project">The project to use instead of the one around the working directory.</param>
    /// <param name="stack">The stack to use instead of the one that <c>--stack</c> names.</param>
    public Session Open(ParseResult parsed, Services services, ProjectFile? project = null, string? stack = null)
    {
        var overrides = (parsed.GetValue(_config) ?? []).Select(ConfigOverride.Parse).ToList();
        project ??= FindProject(parsed, services);
        stack ??= IsStackGiven(parsed) ? parsed.GetValue(_stack) : null;
        var session = new Session(services, project, stack ?? DefaultStack.Of(project, services), overrides);
        if (stack is null && session.Stack != DefaultStack.Name)
            session.Note($"using '{session.Stack}', the project's only stack");
        return session;
    }
}
