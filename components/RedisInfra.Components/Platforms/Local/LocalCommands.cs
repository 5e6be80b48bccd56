using Pulumi;
using Pulumi.Command.Local;
using RedisInfra.Verification;

namespace RedisInfra.Components.Local;

/// <summary>Registers the Commands that each manage one directory of a deployment, or of the stack's Prometheus.</summary>
/// <remarks>
/// Under Pulumi each directory has two more files. <c>revision</c> is its <see cref="CommandRevision"/>. <c>instance</c> is a random id that
/// the create also prints. A replacement creates first and deletes last, so a delete acts only if the id is still its own. The id in <c>bin</c>
/// also marks the whole deployment as Pulumi's.
/// </remarks>
/// <param name="root">The directory that holds <c>bin</c>.</param>
internal sealed class LocalCommands(ChildRequest request, ProgramEngine engine, string root)
{
    private const string InstanceFile = "instance";
    private const string RevisionFile = "revision";

    private static readonly string s_remove = InstalledScripts.Sources["remove.sh"];

    private readonly string _bin = Path.Combine(root, LocalLayout.Bin);
    private readonly List<TrackedInput> _revisions = [];

    /// <summary>The revisions of the Commands that were registered so far. Empty under the embedded engine.</summary>
    public IReadOnlyList<TrackedInput> Revisions => _revisions;

    /// <summary>Returns the engine that created the nodes under a deployment's directory, or null if there are none.</summary>
    public static DeploymentEngine? OwnerOf(string root)
    {
        var directories = Directory.Exists(root) ? Directory.GetDirectories(root) : [];
        if (directories.Any(directory => File.Exists(Path.Combine(directory, InstanceFile))))
        {
            return DeploymentEngine.Pulumi;
        }

        return directories.Any(directory => File.Exists(Path.Combine(directory, "conf", "node.env"))) ? DeploymentEngine.Embedded : null;
    }

    /// <summary>Returns the <see cref="FileBundle"/> that installs an entry point and other scripts.</summary>
    /// <remarks>It also hides the directory above from git, before any other Command puts a password or data there.</remarks>
    public static string BundleOf(string entry, IEnumerable<KeyValuePair<string, string>> others) => others
        .Aggregate(new FileBundle(), (all, script) => all.Add(script.Key, script.Value))
        .Add(entry, InstalledScripts.Join(entry)[entry], "700")
        .Add($"../{GitIgnore.FileName}", GitIgnore.TextOf(GitIgnore.Everything))
        .ToString();

    /// <summary>Registers the Command that installs the scripts. It is deleted last, and removes whatever an interrupted create left behind.</summary>
    /// <param name="entry">The script whose presence shows that the scripts are installed.</param>
    /// <param name="bundle">The result of <see cref="BundleOf"/>.</param>
    public Command Scripts(string entry, string bundle)
    {
        var hasOtherOwner = !engine.IsEmbedded ? $"[ -d {ShellWord.Of(_bin)} ] && {IsReplaced(_bin)}" : $"[ -f {Instance(_bin)} ]";
        var scripts = new LocalCommand($"{request.Name}-scripts", _bin, Output.Create(bundle))
        {
            UpdateVerb = "create",
            Delete = $"{hasOtherOwner} || sh -c {ShellWord.Of(s_remove)} remove.sh {ShellWord.Of(root)}",
            Probe = $"test -x {ShellWord.Of(Path.Combine(_bin, entry))}",
        };
        return Create(scripts, []).Resource;
    }

    /// <summary>
    /// Registers a Command that uses the scripts. Its delete does nothing if the scripts are gone, or if a replacement or the other engine now owns the
    /// directory.
    /// </summary>
    /// <returns>The Command, and under Pulumi its <see cref="CommandRevision"/>.</returns>
    public (Command Resource, Output<string>? Revision) Register(LocalCommand command, params IEnumerable<Resource> after)
    {
        var skip = !engine.IsEmbedded
            ? $"[ ! -s {Instance(_bin)} ] || {IsReplaced(command.Directory)}"
            : $"[ ! -d {ShellWord.Of(_bin)} ] || [ -f {Instance(_bin)} ]";
        return Create(command with { Delete = $"{skip} || {command.Delete}" }, after);
    }

    private (Command Resource, Output<string>? Revision) Create(LocalCommand command, IEnumerable<Resource> after)
    {
        var environment = new InputMap<string> { { EngineHints.Probe, command.Probe } };
        foreach (var (name, value) in command.Environment)
        {
            environment.Add(name, value);
        }

        var revision = !engine.IsEmbedded ? RevisionOf(command) : null;
        if (revision is not null)
        {
            environment.Add(CommandRevision.Variable, revision);
        }

        var args = new CommandArgs
        {
            Create = Unpack(command.Directory, command.CreateVerb),
            Update = Unpack(command.Directory, command.UpdateVerb),
            Delete = FolderGuard() + command.Delete,
            Stdin = command.Bundle,
            Environment = environment,
        };
        var resource = new Command(command.Name, args, request.Child(after));
        if (revision is not null)
        {
            _revisions.Add(new(resource, resource.Environment!, CommandRevision.Variable, revision));
        }

        return (resource, revision);
    }

    /// <summary>
    /// Returns shell text that fails in any other folder than the one that holds the nodes, because <c>pulumi destroy</c> does not run the program and its
    /// guards. The provider runs a Command in the program's working directory.
    /// </summary>
    private string FolderGuard()
    {
        if (!engine.IsLive || !new LocalAccess(root).IsInside(PulumiCli.ProjectDirectory()))
        {
            return "";
        }

        var message = $"this stack was deployed from {RealPath.Of(PulumiCli.ProjectDirectory())}, and its nodes are in {root}. Run Pulumi there. If you moved the project, move it back or run "
            + $"`pulumi up` first. If the nodes are gone for good, set {EngineHints.DeletesData}=true [{FolderChange.OtherFolder}]";
        var isGone = $"[ \"${{{EngineHints.DeletesData}-}}\" = true ] && [ ! -d {ShellWord.Of(root)} ]";
        return $"[ . -ef {ShellWord.Of(Directory.GetCurrentDirectory())} ] || {{ {isGone}; }} || {{ printf '%s\\n' {ShellWord.Of(message)} >&2; exit 1; }}; ";
    }

    private Output<string> RevisionOf(LocalCommand command) => CommandRevision.Of(
        engine,
        command.RunsAgainAfter.IsEmpty ? command.Bundle : Output.All([command.Bundle, .. command.RunsAgainAfter]).Apply(texts => string.Join('\n', texts)),
        $"cat {ShellWord.Of(Path.Combine(command.Directory, RevisionFile))}",
        command.Probe);

    /// <summary>Builds the shell command that runs a <see cref="FileBundle"/> from its standard input, in a directory that only its owner can read.</summary>
    private string Unpack(string directory, string verb)
    {
        var quoted = ShellWord.Of(directory);
        var enter = $"umask 077 && mkdir -p -m 700 {quoted} && cd {quoted}";
        return engine.IsEmbedded
            ? $"{enter} && exec sh -s {verb}"
            : $"{enter} && rm -f {RevisionFile} && sh -s {verb} >&2 && echo \"${CommandRevision.Variable}\" >{RevisionFile} "
                + $"&& echo \"${{PULUMI_COMMAND_STDOUT:-$(cat /proc/sys/kernel/random/uuid)}}\" | tee {InstanceFile}";
    }

    // Compares the directory's instance id with the id that the create printed. The provider passes that output on as PULUMI_COMMAND_STDOUT.
    private static string IsReplaced(string directory) => $"[ \"$(cat {Instance(directory)} 2>/dev/null)\" != \"$PULUMI_COMMAND_STDOUT\" ]";

    private static string Instance(string directory) => ShellWord.Of(Path.Combine(directory, InstanceFile));
}
