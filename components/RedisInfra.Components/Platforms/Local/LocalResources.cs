using System.Globalization;
using Pulumi;
using Pulumi.Command.Local;
using RedisInfra.Topology;

namespace RedisInfra.Components.Local;

/// <summary>Registers the Commands of one deployment on this machine.</summary>
internal sealed class LocalResources(
    PlatformRequest request, RedisPlan plan, Credentials credentials, LocalLayout layout)
{
    // Built once, because the scripts are the same for every deployment and larger than all its other files.
    private static readonly string s_scripts = LocalCommands.BundleOf(LocalLayout.Entry, InstalledScripts.OfNodes.AddRange(InstalledScripts.Join(LocalLayout.Partition)));

    private readonly LocalCommands _commands = new(request, request.Engine, layout.Nodes);

    /// <summary>Registers all resources. The result resolves once the deployment has been bootstrapped.</summary>
    public DeployedNodes Register()
    {
        var scripts = _commands.Scripts(LocalLayout.Entry, s_scripts);
        var (form, revision) = Form(scripts, Nodes(scripts));
        var formed = plan.Exporter is null ? form.Stdout : Output.Tuple(form.Stdout, Exporter(form).Stdout).Apply(t => t.Item1);
        return new(formed) { Revision = revision, TrackedInputs = [.. _commands.Revisions] };
    }

    // Each node depends on the previous one, with the planned primary as the last data node. Restarting them all then needs only one switchover.
    private List<(Command Resource, Output<string>? Revision)> Nodes(Command scripts)
    {
        var nodes = new List<(Command Resource, Output<string>? Revision)>();
        foreach (var node in plan.DataNodes.Reverse().Concat(plan.Sentinels))
        {
            var command = Process(node.Name, node.Name, secrets => NodeFiles.Of(node, secrets)) with
            {
                Environment = node.Kind == NodeKind.Data ? [(EngineHints.HoldsData, "true")] : [],
            };
            nodes.Add(_commands.Register(command, nodes.Count == 0 ? scripts : nodes[^1].Resource));
        }

        return nodes;
    }

    private (Command Resource, Output<string>? Revision) Form(Command scripts, List<(Command Resource, Output<string>? Revision)> nodes)
    {
        var (verb, probe) = !request.Engine.IsEmbedded ? ("reconcile", "reconciled") : ("form", "formed");
        Input<string> fingerprint = ReferenceEquals(plan, request.Deployment.Plan) ? request.Deployment.References.Mark(plan.Fingerprint) : Output.Create(plan.Fingerprint);
        var form = new LocalCommand($"{request.Name}-{LocalLayout.Form}", layout.Home(LocalLayout.Form), Bundle(LocalLayout.Form, secrets => NodeFiles.OfForm(plan, secrets)))
        {
            CreateVerb = verb,
            UpdateVerb = verb,
            Delete = layout.Script("dissolve", LocalLayout.Form),
            Probe = layout.Script(probe, LocalLayout.Form),
            // A change to any node runs this Command again, which reconciles the whole deployment. So does a new revision of the monitor loop.
            Environment = [("REDISINFRA_PLAN", fingerprint), ("REDISINFRA_MONITOR", NodeScripts.MonitorRevision.ToString(CultureInfo.InvariantCulture))],
            RunsAgainAfter = [.. nodes.SelectMany(node => node.Revision is null ? [] : new[] { node.Revision, node.Resource.Stdout })],
        };
        return _commands.Register(form, [scripts, .. nodes.Select(node => node.Resource)]);
    }

    private Command Exporter(Command form) => _commands.Register(
        Process($"{request.Name}-{LocalLayout.Exporter}", LocalLayout.Exporter, secrets => [Listener(), .. NodeFiles.OfExporter(plan, secrets)]), form).Resource;

    private NodeFile Listener()
    {
        var (auth, tls) = (request.Settings.Auth.Enabled, request.Settings.Tls.Enabled);
        return new("conf/exporter.env", $"LISTEN='{plan.Exporter}'\nAUTH='{(auth ? "yes" : "no")}'\n{(tls ? "TLS='yes'\n" : "")}", Secret: false);
    }

    private LocalCommand Process(string resource, string name, Func<NodeSecrets, IEnumerable<NodeFile>> files) => new(resource, layout.Home(name), Bundle(name, files))
    {
        Delete = layout.Script("delete", name),
        Probe = layout.Script("probe", name),
    };

    private Output<string> Bundle(string name, Func<NodeSecrets, IEnumerable<NodeFile>> files) => credentials.Secrets.Apply(secrets => files(secrets)
        .Aggregate(new FileBundle(), (bundle, file) => bundle.Add(file.Path, file.Text))
        .EndWith($"exec {layout.Script("\"$1\"", name)}"));
}
