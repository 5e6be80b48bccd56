using System.Globalization;
using Pulumi;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Registers the nodes' containers.</summary>
internal sealed class DockerContainers(PlatformRequest request, RedisPlan plan, Credentials credentials, DockerPlatform platform)
{
    internal const string DataDirectory = "/data";

    private readonly DockerNames _names = platform.NamesOf(plan.Deployment);

    /// <summary>Hashes what <see cref="Node"/> puts into a container. The provider changes only the memory limit in place.</summary>
    public static NodeRevision RevisionOf(NodePlan node, RedisPlan plan, RedisSettings settings, DockerPlatform platform)
    {
        var certificate = node.Kind == NodeKind.Sentinel && settings.Tls.Enabled
            ? $"{settings.Tls.Issuer} {settings.Tls.Rotation} {settings.Tls.Files}"
            : "";
        return new(
            Digest.Of(settings.Memory.Limit.ToString()),
            Digest.Of($"{FingerprintOf(node, plan, settings)} {platform.Image} {platform.ContainerSettingsOf(plan)} {plan.Shape.GraceSecondsOf(node.Kind)} {certificate}"));
    }

    public Container Node(
        NodePlan node, RemoteImage image, DockerNetwork network, Volume data, Volume configuration, Resource after)
    {
        var args = DockerSandbox.Args(platform, _names.Node(node.Name), request.Settings.Memory.Limit, DockerSandbox.NodeUser);
        args.Image = image.ImageId;
        args.Hostname = node.Name;
        args.Entrypoints = ["sh", DockerNames.Script];
        args.Command = ["run"];
        args.Envs =
        [
            $"NODE_HOME={DockerNames.NodeHome(node.Name)}",
            $"DATA_DIR={DataDirectory}",
            $"DEPLOYMENT_HOME={DockerNames.FormHome}",
        ];
        args.Labels = new DockerLabels(_names, platform).OfContainer(WireName.Of(node.Role), FingerprintOf(node, plan, request.Settings));
        if (node.Kind == NodeKind.Sentinel && request.Settings.Tls.Enabled)
        {
            // A sentinel cannot reload its certificate, so this label replaces the container after a renewal.
            args.Labels.Add(new ContainerLabelArgs { Label = "redisinfra.certificate", Value = credentials.FingerprintOfCertificate(node.Name) });
        }

        network.Join(args, Endpoint(node), own => own.Publish(platform, node.Ports));
        if (network.Loopback is null)
            platform.JoinedNetworkOf(plan)?.Connect(args);
        args.Volumes =
        [
            new ContainerVolumeArgs { VolumeName = data.Name!, ContainerPath = DataDirectory },
            new ContainerVolumeArgs { VolumeName = configuration.Name!, ContainerPath = DockerNames.Root, ReadOnly = true },
        ];
        args.Tmpfs = new InputMap<string> { { "/tmp", "rw,noexec,nosuid,size=16m" } };
        var grace = plan.Shape.GraceSecondsOf(node.Kind);
        (args.StopTimeout, args.DestroyGraceSeconds) = (grace, grace);
        args.Healthcheck = new ContainerHealthcheckArgs
        {
            Tests = ["CMD", "sh", DockerNames.Script, "ready"],
            Interval = "10s",
            Timeout = "20s",
            Retries = 3,
            StartPeriod = "30s",
        };
        var options = request.Replaced(after);
        // The provider's delete timeout applies regardless of the container's grace period, so it must be extended too.
        options.CustomTimeouts = new CustomTimeouts { Delete = TimeSpan.FromMinutes(20) + TimeSpan.FromSeconds(grace) };
        return new Container(node.Name, args, options);
    }

    // Hashes the settings whose change replaces the container. The scripts apply other changes, including new passwords, while it runs.
    private static string FingerprintOf(NodePlan node, RedisPlan plan, RedisSettings settings) =>
        Digest.Of($"{WithoutLiveLimits(node, plan, settings)}{(settings.Auth.Enabled ? "" : "without passwords")}");

    // The form Command applies these limits to running nodes. Replacing them would not work while a replica cannot finish its sync, and an upgrade
    // that only adds the default client limits, or raises the replicas' allowed lag, must replace nothing.
    private static string WithoutLiveLimits(NodePlan node, RedisPlan plan, RedisSettings settings)
    {
        string Limits(MemorySize? buffer)
        {
            var withBuffer = settings with { Memory = settings.Memory with { ReplicaBuffer = buffer } };
            return OutputBuffers.ReplicaLimits(MemoryBudget.For(withBuffer, plan.Shape).ReplicaBuffer);
        }

        static Directive WithDefaultLag(Directive directive) => directive.Name == RedisConf.MaxLag
            ? directive with { Value = RedisConf.DefaultMaxLagSeconds.ToString(CultureInfo.InvariantCulture) }
            : directive;

        var configuration = Directive.Render(new ClientLimits(settings, plan.Shape).RemoveFrom(node.Directives).Select(WithDefaultLag));
        return configuration.Replace($" slave {Limits(settings.Memory.ReplicaBuffer)}", $" slave {Limits(buffer: null)}", StringComparison.Ordinal);
    }

    private ContainerNetworksAdvancedArgs Endpoint(NodePlan node)
    {
        var endpoint = new ContainerNetworksAdvancedArgs
        {
            Ipv4Address = platform.AddressOf(plan, node),
            Aliases = [node.Name],
        };
        if (platform.Ipv6AddressOf(plan, node) is { } second)
        {
            endpoint.Ipv6Address = second;
        }

        return endpoint;
    }
}
