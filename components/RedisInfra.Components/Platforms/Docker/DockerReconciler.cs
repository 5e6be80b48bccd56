using Pulumi;
using Pulumi.Docker;
using RedisInfra.Topology;
using RedisInfra.Verification;
using Command = Pulumi.Command.Local.Command;

namespace RedisInfra.Components.Docker;

/// <summary>
/// Under the Pulumi engine, restarts failed nodes, stops removed nodes and deletes leftover containers, using docker-reconcile.sh. The embedded engine does
/// this itself.
/// </summary>
internal sealed class DockerReconciler(PlatformRequest request, RedisPlan plan, DockerPlatform platform)
{
    private static readonly string s_script = NodeScripts.Read(typeof(DockerReconciler).Assembly)["docker-reconcile.sh"];

    private readonly DockerNames _names = platform.NamesOf(plan.Deployment);

    /// <summary>Registers the Command whose delete removes containers that an interrupted create left outside the state.</summary>
    /// <remarks>It is deleted after the nodes and before the network, which those containers would keep in use.</remarks>
    public Command Cleanup(Network network)
    {
        var script = Script(("remove_record", platform.AccessTo(plan).RemoveRecordCommand));
        return new DockerCommand(Run(script, "claim")) { Delete = Run(script, "sweep") }.Register($"{request.Name}-cleanup", request.Child(network));
    }

    /// <summary>Makes the form Command also restart failed nodes and stop dropped nodes.</summary>
    /// <param name="onFailure">Shell text that follows the command and handles its failure.</param>
    /// <param name="containers">The nodes and the container that uploads their files. If one is replaced, the whole deployment is reconciled.</param>
    /// <returns>The Command's <see cref="CommandRevision"/>.</returns>
    public Output<string> Extend(DockerCommand form, string onFailure, IEnumerable<Container> containers)
    {
        var protection = new DockerProtection(plan, platform);
        var script = Script(
            ("protect_nodes", protection.Repair),
            ("nodes", string.Join('\n', plan.Nodes.Select(node => $"{_names.Node(node.Name)} {(platform.UsesLoopback ? "" : platform.EndpointOf(plan, node))}"))),
            ("helpers", $"{(plan.Exporter is null ? "" : _names.Exporter)} {(plan.UiPort is null ? "" : _names.Ui)}"));
        var isPublished = platform.LoopbackOf(plan) is { } loopback ? $"{loopback.Probe} && " : "";

        // The stored revision need not be deleted first: a revert uploads the files again, with a container that has a new id.
        var inputs = Output.All(containers.Select(container => container.Id)).Apply(ids => $"{script} {string.Join(' ', ids)}");
        var revision = CommandRevision.Of(platform.Engine, inputs, Run(script, "revision"), $"{isPublished}{Run(script, "reconciled")} && {protection.Probe}");
        form.Apply = $"{Run(script, "reconcile")} {onFailure}";
        form.Environment.Add(CommandRevision.Variable, revision);
        return revision;
    }

    private static string Run(string script, string verb) => $"sh -c {ShellWord.Of(script)} docker-reconcile.sh {verb}";

    private string Script(params (string Name, string Value)[] more)
    {
        (string Name, string Value)[] variables =
        [
            ("stack", _names.Stack), ("deployment", _names.Deployment), ("network", _names.Network), ("volume", _names.Configuration),
            ("files", _names.Files),
            ("root", DockerNames.Root), ("script", DockerNames.Script), ("form_home", DockerNames.FormHome),
            ("user", DockerSandbox.NodeUser), ("image", platform.Image),
            .. more,
        ];
        var assignments = string.Concat(variables.Select(v => $"{v.Name}={ShellWord.Of(v.Value)}\n"));
        return $"{assignments}docker() {{ command {platform.Docker("\"$@\"")}; }}\n{s_script}";
    }
}
