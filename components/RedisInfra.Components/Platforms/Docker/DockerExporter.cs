using System.Collections.Immutable;
using System.Globalization;
using Pulumi;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Registers the metrics exporter's container. It has its own configuration volume, so that it cannot read the nodes' secrets.</summary>
internal sealed class DockerExporter(PlatformRequest request, RedisPlan plan, Credentials credentials, DockerPlatform platform)
{
    private static readonly MemorySize s_limit = new(64 << 20);

    private readonly DockerNames _names = platform.NamesOf(plan.Deployment);

    public Container Register(RemoteImage image, RemoteImage exporterImage, DockerNetwork network, Resource after)
    {
        var labels = new DockerLabels(_names, platform);
        var args = DockerSandbox.Args(platform, _names.Exporter, s_limit, DockerSandbox.HelperUser);
        args.Image = exporterImage.ImageId;
        args.Command = [.. Arguments()];
        args.Labels = labels.OfContainer("exporter", credentials.FingerprintOfMonitor(string.Join(' ', plan.Nodes.Select(n => n.Address))));
        network.Join(
            args,
            new() { Ipv4Address = platform.SubnetOf(plan.Deployment).Exporter, Aliases = [$"{plan.Deployment}-exporter"] },
            own => own.Publish(platform, [plan.Exporter!.Value.Port]));
        if (request.Settings is { Auth.Enabled: false, Tls.Enabled: false })
        {
            return new Container($"{request.Name}-exporter", args, request.Replaced(after));
        }

        var volume = new Volume(
            $"{request.Name}-exporter-conf",
            new VolumeArgs
            {
                Name = $"{_names.Exporter}-conf",
                Labels = DockerLabels.ForVolume(labels.Of("configuration")),
            },
            request.Replaced(exporterImage));
        var files = DockerFiles.Container(
            request.Replaced(),
            $"{request.Name}-exporter-files",
            $"{_names.Exporter}-files",
            image,
            labels,
            [DockerFiles.Mount(volume, DockerNames.Root)],
            $"chown -R {DockerSandbox.HelperUser} {DockerNames.Root}",
            credentials.Secrets.Apply(secrets => NodeFiles.OfExporter(plan, secrets)
                .Select(f => DockerFiles.Upload(DockerNames.Root, f)).ToImmutableArray()));
        args.Volumes = [new ContainerVolumeArgs { VolumeName = volume.Name!, ContainerPath = DockerNames.Root, ReadOnly = true }];
        return new Container($"{request.Name}-exporter", args, request.Replaced(after, files));
    }

    private IEnumerable<string> Arguments()
    {
        yield return "-web.listen-address";
        yield return string.Create(CultureInfo.InvariantCulture, $"0.0.0.0:{plan.Exporter!.Value.Port}");
        yield return "-redis.addr=";
        yield return "-config-command=-";
        if (request.Settings.Auth.Enabled)
        {
            yield return "-redis.user";
            yield return AclUsers.Monitor;
            yield return "-redis.password-file";
            yield return $"{DockerNames.Root}/{NodeFiles.ExporterPasswords}";
        }

        foreach (var argument in request.Settings.Tls.Enabled ? NodeFiles.ExporterCertificate($"{DockerNames.Root}/secrets") : [])
        {
            yield return argument;
        }
    }
}
