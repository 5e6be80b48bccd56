using System.Collections.Immutable;
using Pulumi;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>redis-commander's container, with a file of its own: it has the application's password alone.</summary>
internal sealed class DockerCommander(PlatformRequest request, RedisPlan plan, Credentials credentials, DockerPlatform platform)
{
    private const int Port = 8081;
    private const string Program = "/redis-commander";

    private static readonly MemorySize s_limit = MemorySize.Mebibytes(256);

    private readonly DockerNames _names = platform.NamesOf(plan.Deployment);

    public Container Register(Network network, Resource after)
    {
        var labels = new DockerLabels(_names, platform);
        var image = new RemoteImage($"{request.Name}-ui-image", new RemoteImageArgs { Name = platform.UiImage, KeepLocally = true }, request.Child());
        var volume = new Volume(
            $"{request.Name}-ui-conf",
            new VolumeArgs { Name = $"{_names.Ui}-conf", Labels = labels.Of("configuration").Select(l => new VolumeLabelArgs { Label = l.Name, Value = l.Value }).ToList() },
            request.Replaced(image));
        var files = DockerFiles.Container(
            request.Replaced(),
            $"{request.Name}-ui-files",
            $"{_names.Ui}-files",
            image,
            labels,
            [DockerFiles.Mount(volume, DockerNames.Root)],
            $"chown -R {DockerSandbox.HelperUser} {DockerNames.Root}",
            credentials.Secrets.Apply(secrets => ImmutableArray.Create(DockerFiles.Upload(
                DockerNames.Root, new(CommanderConfig.File, CommanderConfig.Of(plan, Port, secrets).ToJsonString(), Secret: true)))));

        var args = DockerSandbox.Args(platform, _names.Ui, s_limit, DockerSandbox.HelperUser);
        args.Image = image.ImageId;
        // Not by the image's own script: that writes passwords where anybody sees them.
        args.Entrypoints = ["node", $"{Program}/bin/redis-commander.js"];
        args.Envs = [$"NODE_CONFIG_DIR={Program}/config:{DockerNames.Root}"];
        var where = credentials.Fingerprint($"{platform.RangesOf(plan.Deployment)} {string.Join(' ', plan.Nodes.Select(n => n.Address))}");
        args.Labels = labels.OfContainer("ui", Output.Format($"{where}{credentials.FingerprintOfCertificates}"));
        args.NetworksAdvanced = [new ContainerNetworksAdvancedArgs { Name = network.Name!, Ipv4Address = platform.SubnetOf(plan.Deployment).Ui }];
        args.Ports = [new ContainerPortArgs { Internal = Port, External = plan.UiPort!.Value, Ip = "127.0.0.1" }];
        args.Volumes = [new ContainerVolumeArgs { VolumeName = volume.Name!, ContainerPath = DockerNames.Root, ReadOnly = true }];
        return new Container($"{request.Name}-ui", args, request.Replaced(after, files));
    }
}
