using System.CommandLine;
using RedisInfra.Engine;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Commands;

/// <summary>The options with which a day-two command finds its deployments: <c>--stack</c>, <c>--targets</c>, and those for the cluster.</summary>
internal sealed class DayTwoOptions
{
    private readonly CommonOptions _common = new();
    private readonly ClusterOptions _cluster = new();

    private readonly Option<string?> _targets = new("--targets")
    {
        Description = "Read the deployments from FILE instead of looking up the stack. FILE holds Pulumi's `targets` output; use - for standard input",
        HelpName = "FILE",
    };

    /// <summary>Whether the stack's name selects the files that the command reads or writes, so that it must not be guessed.</summary>
    public bool NeedsStackName { get; init; }

    /// <inheritdoc cref="ClusterSource.NeedsNodes"/>
    public bool NeedsNodes { get; init; } = true;

    public void AddTo(Command command)
    {
        command.Options.Add(_targets);
        _cluster.AddTo(command);
        _common.AddTo(command);
    }

    /// <summary>Adds the options without <c>--config</c>, for a command that ignores the stack file's settings.</summary>
    public void AddWithoutOverridesTo(Command command)
    {
        command.Options.Add(_targets);
        _cluster.AddTo(command);
        _common.AddWithoutOverridesTo(command);
    }

    /// <summary>Opens the session without looking for the deployments yet.</summary>
    /// <exception cref="CommandException">The targets can't be read, belong to another stack than <c>--stack</c> names, or lack a stack name that the command needs.</exception>
    public async Task<(Session Session, StackFinder Finder)> OpenAsync(ParseResult parsed, Services services, CancellationToken stop)
    {
        var targets = parsed.GetValue(_targets) is { } file ? await TargetsFile.ReadAsync(file, file == "-" ? Console.OpenStandardInput() : null, services, stop) : null;
        var session = targets is null ? _common.Open(parsed, services) : OpenFor(targets, parsed, services);
        return (session, session.CreateFinder(targets, ReadCluster(parsed, services), NeedsNodes));
    }

    /// <inheritdoc cref="StackFinder.FindAsync"/>
    public async Task<(Session Session, DeployedStack Stack)> FindAsync(ParseResult parsed, Services services, CancellationToken stop)
    {
        var (session, finder) = await OpenAsync(parsed, services, stop);
        return (session, await finder.FindAsync(stop));
    }

    public ClusterSelector ReadCluster(ParseResult parsed, Services services) => _cluster.Read(parsed, services);

    private Session OpenFor(TargetsFile targets, ParseResult parsed, Services services)
    {
        // Backups, locks and proofs are stored under the stack's name, so the default of --stack must not replace the real name.
        var isStackGiven = _common.IsStackGiven(parsed);
        if (targets.Stack is null && NeedsStackName && !isStackGiven)
            throw CommandException.Usage("stack-required", $"--targets {targets.Name}: does not name its stack, because an earlier release wrote it. Add --stack NAME");

        var directory = _common.DirectoryOf(parsed, services);
        return _common.Open(parsed, services, ProjectFile.TryFind(directory) ?? ProjectFile.New(directory), isStackGiven ? null : targets.Stack);
    }
}
