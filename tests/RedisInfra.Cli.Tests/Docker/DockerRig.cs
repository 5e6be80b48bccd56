using Pulumi;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;
using RedisInfra.Cli.Tests.Engine;
using RedisInfra.Components;
using RedisInfra.Engine.Core;

namespace RedisInfra.Cli.Tests.Docker;

/// <summary>A stack with one container and a volume on a real Docker daemon. Disposing removes them.</summary>
internal sealed class DockerRig : IDisposable
{
    public string Id { get; } = $"rig{Guid.NewGuid():N}"[..12];

    public EngineRig Stack { get; } = new();

    public string Container => $"{Id}-node";

    public string Volume => $"{Id}-data";

    public string Network => $"{Id}-net";

    public bool WaitsForExit { get; set; }

    public Task<Outcome> UpAsync(string script = "trap 'exit 0' TERM; echo started >> /data/log; sleep 300 & wait", int memory = 64, string label = "one") =>
        Stack.UpAsync(() => Program(script, memory, label));

    public Task<Plan> PlanAsync() => Stack.PlanAsync(() => Program("sleep 300", 64, "one"));

    public Task<Outcome> DownAsync() => Stack.UpAsync(() => { });

    public static string RunDocker(params string[] words) => RedisInfra.Docker.Tests.DockerDaemon.Do(words).Trim();

    public void Dispose()
    {
        RedisInfra.Docker.Tests.DockerDaemon.Try("rm", "--force", "--volumes", Container);
        RedisInfra.Docker.Tests.DockerDaemon.Try("volume", "rm", "--force", Volume);
        RedisInfra.Docker.Tests.DockerDaemon.Try("network", "rm", Network);
        Stack.Dispose();
    }

    private void Program(string script, int memory, string label)
    {
        var image = new RemoteImage("image", new RemoteImageArgs { Name = TestImage.Name, KeepLocally = true });
        var network = new Network("net", new NetworkArgs { Name = Network, Labels = OwnerLabels((l, v) => new NetworkLabelArgs { Label = l, Value = v }) });
        var volume = new Volume("data", new VolumeArgs
        {
            Name = Volume,
            Labels = [.. OwnerLabels((l, v) => new VolumeLabelArgs { Label = l, Value = v }), new VolumeLabelArgs { Label = EngineHints.DataLabel, Value = "true" }],
        });
        _ = new Container("node", new ContainerArgs
        {
            Name = Container,
            Image = image.ImageId,
            Command = ["sh", "-c", script],
            Attach = WaitsForExit,
            Memory = memory,
            MemorySwap = memory,
            DestroyGraceSeconds = 5,
            Uploads = [new ContainerUploadArgs { File = "/uploaded", Content = "text", Permissions = "0444" }],
            NetworksAdvanced = [new ContainerNetworksAdvancedArgs { Name = network.Name! }],
            Volumes = [new ContainerVolumeArgs { VolumeName = volume.Name!, ContainerPath = "/data" }],
            Labels = [.. OwnerLabels((l, v) => new ContainerLabelArgs { Label = l, Value = v }), new ContainerLabelArgs { Label = "kind", Value = label }],
            User = "0",
        });
    }

    private List<T> OwnerLabels<T>(Func<string, string, T> label) => [label("redisinfra.stack", Id), label("redisinfra.deployment", "rig")];
}
