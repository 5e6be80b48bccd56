using System.Collections.Immutable;
using Pulumi;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Registers redis-commander. It has its own configuration volume, so that it sees only the application's password.</summary>
internal sealed class DockerCommander(PlatformRequest request, RedisPlan plan, Credentials credentials, DockerPlatform platform)
{
    private const int OwnPort = 8081;
    private const string Program = "/redis-commander";

    private static readonly MemorySize s_limit = MemorySize.Mebibytes(256);

    private readonly DockerNames _names = platform.NamesOf(plan.Deployment);

    /// <param name="redisImage">Prepares the files, because redis-commander's own image has no <c>chown</c>.</param>
    public Container Register(RemoteImage redisImage, DockerNetwork network, Resource after)
    {
        var port = network.Loopback is null ? OwnPort : plan.UiPort!.Value;
        var labels = new DockerLabels(_names, platform);
        var image = new RemoteImage($"{request.Name}-ui-image", new RemoteImageArgs { Name = platform.UiImage, KeepLocally = true }, request.Child());
        var volume = new Volume(
            $"{request.Name}-ui-conf",
            new VolumeArgs { Name = $"{_names.Ui}-conf", Labels = DockerLabels.ForVolume(labels.Of("configuration")) },
            request.Replaced(image));
        var files = DockerFiles.Container(
            request.Replaced(),
            $"{request.Name}-ui-files",
            $"{_names.Ui}-files",
            redisImage,
            labels,
            [DockerFiles.Mount(volume, DockerNames.Root)],
            $"chown -R {DockerSandbox.HelperUser} {DockerNames.Root}",
            credentials.Secrets.Apply(secrets => ImmutableArray.Create(DockerFiles.Upload(
                DockerNames.Root, new(CommanderConfig.File, CommanderConfig.Of(plan, port, secrets).ToJsonString(), Secret: true)))));

        var args = DockerSandbox.Args(platform, _names.Ui, s_limit, DockerSandbox.HelperUser);
        args.Image = image.ImageId;
        // The image's entry point script would expose the passwords.
        args.Entrypoints = ["node", $"{Program}/bin/redis-commander.js"];
        args.Envs = [$"NODE_CONFIG_DIR={Program}/config:{DockerNames.Root}"];
        var addresses = string.Join(' ', plan.Nodes.Select(n => n.Address));
        var fingerprint = credentials.Fingerprint($"{platform.NetworkTextOf(plan)} {addresses}");
        args.Labels = labels.OfContainer("ui", Output.Format($"{fingerprint}{credentials.FingerprintOfCertificates}"));
        network.Join(
            args,
            new() { Ipv4Address = platform.SubnetOf(plan.Deployment).Ui },
            own => own.Ports = [new ContainerPortArgs { Internal = port, External = plan.UiPort!.Value, Ip = "127.0.0.1" }]);
        args.Volumes = [new ContainerVolumeArgs { VolumeName = volume.Name!, ContainerPath = DockerNames.Root, ReadOnly = true }];
        return new Container($"{request.Name}-ui", args, request.Replaced(after, files));
    }
}
