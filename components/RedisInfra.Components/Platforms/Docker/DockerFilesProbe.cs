using System.Globalization;
using System.Text;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Makes an update upload the nodes' files again if one of them is missing or truncated in the volume.</summary>
internal sealed class DockerFilesProbe(RedisPlan plan, DockerPlatform platform)
{
    private readonly string _container = platform.NamesOf(plan.Deployment).Files;

    /// <summary>Returns a variable for the container that uploads the files: the probe for the embedded engine, or a revision for the Pulumi engine.</summary>
    public Output<string> Variable(Output<NodeSecrets> secrets) => Output.Unsecret(secrets.Apply(Probe)).Apply(probe => VariableOf(probe));

    private Output<string> VariableOf(string probe) => !platform.Engine.IsEmbedded
        ? CommandRevision.Of(platform.Engine, Output.Create(probe), ReadRevision, probe).Apply(revision => $"{CommandRevision.Variable}={revision}")
        : Output.Create($"{EngineHints.Probe}={probe}");

    private string ReadRevision =>
        platform.Docker($"container inspect --format '{{{{range .Config.Env}}}}{{{{println .}}}}{{{{end}}}}' {_container}") + $" | sed -n 's/^{CommandRevision.Variable}=//p'";

    // Compares only the files' total size, which reveals no secret. NUL bytes are not counted, because a crash can leave them in place of a file's content.
    private string Probe(NodeSecrets secrets)
    {
        var bytes = plan.Nodes.SelectMany(node => NodeFiles.Of(node, secrets)).Sum(file => Encoding.UTF8.GetByteCount(file.Text));
        var paths = plan.Nodes.GroupBy(node => node.Kind).Select(nodes =>
        {
            var names = string.Join(' ', nodes.Select(node => node.Name));
            var files = string.Join(' ', NodeFiles.Of(nodes.First(), secrets).Select(file => file.Path));
            var home = DockerNames.NodeHome("$node").TrimStart('/');
            return $"$(for node in {names}; do for file in {files}; do echo {home}/$file; done; done)";
        });
        var read = $"{platform.Docker($"cp {_container}:{DockerNames.Root} -")} | tar -xOf - {string.Join(' ', paths)} | tr -d '\\000' | wc -c";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"[ $({read}) -eq {bytes} ] || {{ echo 'a configuration file of {plan.Deployment} is missing, truncated or edited [config-incomplete]' >&2; exit 1; }}");
    }
}
