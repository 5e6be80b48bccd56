using System.Collections.Immutable;
using Pulumi;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;
using Command = Pulumi.Command.Local.Command;

namespace RedisInfra.Components.Docker;

/// <summary>Runs the stack's Prometheus as a container that joins the networks of the monitored deployments.</summary>
internal sealed class DockerPrometheus(PrometheusRequest request, DockerPlatform platform)
{
    private const int Port = 9090;

    // Do not use the image's own data directory. Docker would give an empty volume mounted there the owner that the directory has in the image.
    private const string Data = "/redisinfra-data";

    private static readonly MemorySize s_limit = MemorySize.Mebibytes(512);

    private readonly DockerNames _names = platform.NamesOf(request.Name);
    private readonly DockerLabels _labels = new(platform.NamesOf(request.Name), platform);
    private readonly string _server = platform.NamesOf(request.Name).Node(request.Name);

    public Command Register()
    {
        var image = new RemoteImage(
            $"{request.Name}-image",
            new RemoteImageArgs { Name = platform.PrometheusImage, KeepLocally = true },
            request.Child());
        var configuration = Volume("conf", _names.Configuration, image);
        var data = Volume("data", _names.Data(request.Name), image);
        var files = DockerFiles.Container(
            request.Replaced(),
            $"{request.Name}-files",
            _names.Files,
            image,
            _labels,
            [DockerFiles.Mount(configuration, DockerNames.Root), DockerFiles.Mount(data, Data)],
            $"chown {DockerSandbox.HelperUser} {Data}",
            request.Files.Apply(
                files => files.Select(f => DockerFiles.Upload(DockerNames.Root, new(f.Key, f.Value, Secret: false))).ToImmutableArray()));

        var args = DockerSandbox.Args(platform, _server, s_limit, DockerSandbox.HelperUser);
        args.Image = image.ImageId;
        args.Command = [.. PrometheusFiles.ArgumentsOf(DockerNames.Root, Data, $":{Port}")];
        // A change of subnet replaces a deployment's network, so this label replaces the container and it joins the new network.
        var subnets = request.Deployments.Select(d => ((DockerPlatform)d.Resolved.Platform).NetworkTextOf(d.Plan));
        args.Labels = _labels.OfContainer("prometheus", Digest.Of(string.Join(' ', subnets)));
        args.NetworksAdvanced = request.Deployments.Select(EndpointIn).ToList();
        args.Ports = [new ContainerPortArgs { Internal = Port, External = request.Port, Ip = "127.0.0.1" }];
        args.Volumes =
        [
            new ContainerVolumeArgs { VolumeName = configuration.Name!, ContainerPath = DockerNames.Root, ReadOnly = true },
            new ContainerVolumeArgs { VolumeName = data.Name!, ContainerPath = Data },
        ];
        return Reload(new Container($"{request.Name}-server", args, request.Replaced([files, .. request.Deployments])), files);
    }

    private static ContainerNetworksAdvancedArgs EndpointIn(Redis deployment)
    {
        var subnet = ((DockerPlatform)deployment.Resolved.Platform).SubnetOf(deployment.Plan.Deployment);
        return new() { Name = deployment.Registered.Apply(deployed => deployed.Network!), Ipv4Address = subnet.Prometheus };
    }

    // SIGHUP makes Prometheus reload its targets and rules. `docker kill` would mark the container as manually stopped, so it would not start after a reboot
    // (moby/moby#41302). The command uses the shell's builtin, because not every image has a kill program.
    private Command Reload(Container server, Container files)
    {
        var reload = $$"""
            tries=60
            until {{platform.Command($"exec {_server} promtool query instant http://127.0.0.1:{Port} 1")}} 2>&1; do
              tries=$((tries - 1))
              [ "$tries" -gt 0 ] || { echo "Prometheus does not respond; run docker logs {{_server}} to see why" >&2; exit 1; }
              sleep 0.5
            done
            {{platform.Command($"exec {_server} sh -c 'kill -HUP 1'")}} >&2
            """;
        var command = new DockerCommand(reload)
        {
            Environment = { ["REDISINFRA_CONFIGURATION"] = request.Files.Apply(read => Digest.Of(string.Concat(read.Values))) },
        };
        return command.Register($"{request.Name}-reload", request.Child(server, files));
    }

    private Volume Volume(string suffix, string name, Resource after) => new(
        $"{request.Name}-{suffix}",
        new VolumeArgs { Name = name, Labels = DockerLabels.ForVolume(_labels.Of(suffix)) },
        request.Replaced(after));
}
