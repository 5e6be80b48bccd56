using System.Collections.Immutable;
using Pulumi;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;
using Command = Pulumi.Command.Local.Command;

namespace RedisInfra.Components.Docker;

/// <summary>Registers the network, volumes, containers and Commands of one deployment.</summary>
internal sealed class DockerResources
{
    private const string PlanVariable = "REDISINFRA_PLAN";

    private readonly PlatformRequest _request;
    private readonly RedisPlan _plan;
    private readonly Credentials _credentials;
    private readonly DockerPlatform _platform;
    private readonly DockerNames _names;
    private readonly DockerLabels _labels;
    private readonly DockerSubnet _subnet;
    private readonly DockerPreflightChecks _checks;
    private readonly DockerReconciler? _reconciler;
    private readonly DockerLoopback? _loopback;

    public DockerResources(PlatformRequest request, RedisPlan plan, Credentials credentials, DockerPlatform platform)
    {
        _request = request;
        _plan = plan;
        _credentials = credentials;
        _platform = platform;
        _names = platform.NamesOf(plan.Deployment);
        _labels = new(_names, platform);
        _reconciler = !platform.Engine.IsEmbedded ? new(request, plan, platform) : null;
        _checks = new(plan, platform, _names);
        _subnet = platform.SubnetOf(plan.Deployment);
        _loopback = platform.LoopbackOf(plan);
    }

    /// <summary>Registers all resources.</summary>
    public DeployedNodes Register()
    {
        var image = Image("image", _platform.Image);
        // The volumes depend on the image, so nothing is created if the image cannot be pulled.
        var data = _plan.Nodes.ToDictionary(n => n.Name, n => Data(n, image), StringComparer.Ordinal);
        var configuration = Volume($"{_request.Name}-conf", _names.Configuration, _labels.Of("configuration"), keep: false, image);
        var files = new DockerFiles(_request, _plan, _credentials, _labels, _platform).Register(image, configuration, data);
        var containers = new DockerContainers(_request, _plan, _credentials, _platform);
        var readable = RegisterPreflightChecks(image, files);
        var bridge = Network(readable); // replacing the network replaces all nodes
        Resource prepared = _reconciler?.Cleanup(bridge) ?? readable;
        var network = new DockerNetwork(bridge, _loopback?.Register(_request, bridge, prepared));

        // Each node depends on the previous one, with the planned primary as the last data node. Replacing them all then needs only one switchover.
        var nodes = new List<Resource> { prepared };
        var rollout = new DockerRollout(_request, _plan, _platform);
        foreach (var node in _plan.DataNodes.Reverse().Concat(_plan.Sentinels))
        {
            var after = rollout.WaitBefore(node, image, nodes[^1]);
            nodes.Add(containers.Node(node, image, network, data[node.Name], configuration, after));
        }

        var (form, revision) = Form(nodes, files);
        var lastCommand = _request.Settings is { Auth.Enabled: false, Tls.Enabled: false } ? form : Secrets(form, revision);
        var helpers = new List<Container>();
        if (_plan.Exporter is not null)
        {
            helpers.Add(
                new DockerExporter(_request, _plan, _credentials, _platform)
                    .Register(image, Image("exporter-image", _platform.ExporterImage), network, form));
        }

        if (_request.Settings.Monitoring.Ui.Enabled)
        {
            helpers.Add(new DockerCommander(_request, _plan, _credentials, _platform).Register(image, network, form));
        }

        var ready = helpers.Aggregate(lastCommand.Stdout, (known, container) => Output.Tuple(known, container.Name).Apply(t => t.Item1));
        return new(ready, bridge.Name!)
        {
            Revision = revision,
            TrackedInputs = revision is null
                ? []
                : [new(form, form.Environment!, CommandRevision.Variable, revision), new(form, form.Environment!, PlanVariable, Output.Create(PlanText()))],
        };
    }

    // The image is kept on delete, because other stacks and users may need it.
    private RemoteImage Image(string suffix, string name) => new(
        $"{_request.Name}-{suffix}", new RemoteImageArgs { Name = name, KeepLocally = true }, _request.Child());

    private Network Network(Resource after)
    {
        var labels = _labels.Of("network").Concat(_loopback?.NetworkLabels ?? []).ToList();
        if (_request.Provider is not null || _platform.Site?.Label(DockerSite.ProviderLabel) is not null)
        {
            labels.Add((DockerSite.ProviderLabel, "context"));
        }

        var args = new NetworkArgs
        {
            Name = _names.Network,
            Driver = "bridge",
            IpamConfigs = { new NetworkIpamConfigArgs { Subnet = _subnet.ToString(), Gateway = _subnet.Gateway } },
            Labels = labels.Select(l => new NetworkLabelArgs { Label = l.Name, Value = l.Value }).ToList(),
        };
        if (_platform.Ipv6SubnetOf(_plan.Deployment) is { } second)
        {
            args.Ipv6 = true;
            args.IpamConfigs.Add(new NetworkIpamConfigArgs { Subnet = second.ToString(), Gateway = second.Gateway });
        }

        return new($"{_request.Name}-network", args, _request.Replaced(after));
    }

    private Volume Data(NodePlan node, Resource after) => Volume(
        $"{node.Name}-data", _names.Data(node.Name), _labels.OfData(node), keep: node.Kind == NodeKind.Data, after);

    private Volume Volume(string resource, string name, IEnumerable<(string Name, string Value)> labels, bool keep, Resource after)
    {
        var options = _request.Replaced(after);
        options.RetainOnDelete = keep ? true : null; // false would override the component's option
        return new Volume(resource, new VolumeArgs { Name = name, Labels = DockerLabels.ForVolume(labels) }, options);
    }

    // These checks run before any node is stopped. A node that fails them would restart without its data or not at all, and Docker kills a container that
    // does not stop in time.
    private Command RegisterPreflightChecks(RemoteImage image, Container files)
    {
        var sample = _plan.DataNodes.First();
        var tls = _request.Settings.Tls.Enabled;
        var check = $"{_checks.Readable} && {(tls ? $"{_checks.Reachable} && " : "")}{_checks.Savable} && {_checks.Loadable}";
        if (_platform.JoinedNetworkOf(_plan) is { } joined)
            check = $"{joined.Probe(_platform)} && {check}";
        var configuration = Digest.Of($"{sample.Configuration} {_platform.ContainerSettingsOf(_plan)} {_plan.Shape.GraceSecondsOf(sample.Kind)}");
        var args = new DockerCommand(check)
        {
            Environment = { ["REDISINFRA_IMAGE"] = image.ImageId, ["REDISINFRA_CONFIGURATION"] = configuration },
        };
        if (tls)
        {
            args.Environment.Add("REDISINFRA_CERTIFICATES", _credentials.FingerprintOfCertificates);
        }

        if (_reconciler is null)
        {
            // This Command is deleted after the nodes. Under Pulumi it may be replaced, so there the reconciler removes the record.
            args.Delete = _platform.AccessTo(_plan).RemoveRecordCommand;
        }

        return args.Register($"{_request.Name}-readable", _request.Child(files));
    }

    // Applies changes of users, passwords and certificates to the running nodes, without a restart.
    private Command Secrets(Command form, Output<string>? revision)
    {
        var verbs = _plan.Nodes.Select(n => _platform.Command($"exec {_names.Node(n.Name)} sh {DockerNames.Script} secrets")).ToList();
        var auth = _request.Settings.Auth;
        var args = new DockerCommand(string.Join(" && ", verbs))
        {
            Environment =
            {
                ["REDISINFRA_USERS"] = _credentials.Fingerprint(
                    AclUsers.OwnRules(NodeKind.Data, monitored: false, auth) + AclUsers.ApplicationsRules(NodeKind.Data, auth)),
                ["REDISINFRA_CERTIFICATES"] = _credentials.FingerprintOfCertificates,
            },
        };
        if (revision is not null)
        {
            // The revision makes a revert run this Command again. Pulumi keeps the old inputs of a Command that failed halfway, and would see no change.
            args.Environment.Add(CommandRevision.Variable, revision);
        }

        return args.Register($"{_request.Name}-secrets", _request.Child(form));
    }

    private string PlanText() => $"{_plan.Fingerprint} {_platform.Image}{(_platform.Ipv6SubnetOf(_plan.Deployment) is { } second ? $" {second}" : "")}"
        + (_loopback is null ? "" : $" {_loopback.PortsText}") + _platform.JoinedTextOf(_plan);

    // The script runs in a new container, because the nodes' own containers may be the ones that do not start.
    private string Diagnose()
    {
        var script = _platform.Docker(
            $"run --rm -i --network none --cap-drop ALL --user {DockerSandbox.NodeUser} --volume {_names.Configuration}:{DockerNames.Root}:ro "
            + $"--entrypoint sh {_platform.Image} {DockerNames.Root}/bin/{NodeScripts.Diagnosis} $node");
        return $"for node in {string.Join(' ', _plan.Nodes.Select(n => n.Name))}; do {_platform.Docker($"logs --tail 300 {_names.Node("$node")}")} 2>&1 | {script}; done";
    }

    // This is a Command and not a container, because a container that exits with an error would count as deployed, and the next update would not retry.
    private (Command Resource, Output<string>? Revision) Form(IReadOnlyCollection<Resource> after, Container files)
    {
        var first = _names.Node(_plan.Nodes[0].Name);
        string Verb(string verb) => _platform.Command($"exec --env NODE_HOME={DockerNames.FormHome} {first} sh {DockerNames.Script} {verb}");
        var onFailure = $"|| {{ {Diagnose()} >&2; exit 1; }}";
        var protection = new DockerProtection(_plan, _platform);
        var probe = $"{Verb("formed")} && {protection.Probe}";
        var args = new DockerCommand($"{protection.Repair}\n{Verb("form")} {onFailure}")
        {
            // This runs before the nodes are deleted. Docker would kill a node that cannot save, and its retained volume would lack the unsaved data.
            Delete = $"[ \"${{{EngineHints.DeletesData}-}}\" = true ] || ({_checks.AllSavable}) "
                + $"|| {{ echo 'fix the error above, or discard the data with --delete-data (with Pulumi {EngineHints.DeletesData}=true)' >&2; exit 1; }}",
            Environment =
            {
                [EngineHints.Probe] = _loopback is null ? probe : $"{_loopback.Probe} && {probe}",
                // A change to any node runs this Command again, which reconciles the whole deployment.
                [PlanVariable] = PlanText(),
            },
        };
        var revision = _reconciler?.Extend(args, onFailure, after.OfType<Container>().Append(files));
        if (_loopback is not null)
        {
            args.Apply = $"{_loopback.Repair} || exit 1\n{args.Apply}";
        }

        return (args.Register($"{_request.Name}-form", _request.Child(after)), revision);
    }
}
