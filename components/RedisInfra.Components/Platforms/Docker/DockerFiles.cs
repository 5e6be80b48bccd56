using System.Collections.Immutable;
using Pulumi;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>
/// Uploads scripts, configuration and secrets into the volume that a deployment's containers mount. A separate short-lived container receives them, because
/// Docker cannot upload into a read-only root file system, and always makes root the owner.
/// </summary>
internal sealed class DockerFiles(PlatformRequest request, RedisPlan plan, Credentials credentials, DockerLabels labels, DockerPlatform platform)
{
    private const string Bin = $"{DockerNames.Root}/bin";

    // An upload is not atomic, so a running node could start a half-written script. Without capabilities, root must own the directory to rename in it.
    private const string InstallScripts = $"chown 0 {Bin} && for new in {Bin}/*.new; do [ ! -e $new ] || mv -f $new ${{new%.new}}; done";

    public Container Register(RemoteImage image, Volume configuration, IReadOnlyDictionary<string, Volume> data) => Container(
        request.Replaced(),
        $"{request.Name}-files",
        labels.Names.Files,
        image,
        labels,
        [Mount(configuration, DockerNames.Root), .. plan.Nodes.Select(n => Mount(data[n.Name], DataOf(n.Name)))],
        $"{InstallScripts} && chown -R {DockerSandbox.NodeUser} {DockerNames.Root} && chown {DockerSandbox.NodeUser} /volumes/*",
        credentials.Secrets.Apply(secrets => Uploads(secrets).ToImmutableArray()),
        new DockerFilesProbe(plan, platform).Variable(credentials.Secrets));

    /// <summary>Returns the path at which a helper container mounts a node's data volume.</summary>
    public static string DataOf(string node) => $"/volumes/{node}";

    /// <summary>Registers a container that receives uploads, sets their owner and exits.</summary>
    public static Container Container(
        CustomResourceOptions options,
        string name,
        string containerName,
        RemoteImage image,
        DockerLabels labels,
        List<ContainerVolumeArgs> volumes,
        string command,
        Output<ImmutableArray<ContainerUploadArgs>> uploads,
        Output<string>? variable = null)
    {
        options.AdditionalSecretOutputs.Add("uploads");
        var args = new ContainerArgs
        {
            Name = containerName,
            Image = image.ImageId,
            Entrypoints = ["sh", "-c"],
            Command = [command],
            User = "0",
            Capabilities = new ContainerCapabilitiesArgs { Drops = ["ALL"], Adds = ["CAP_CHOWN"] },
            SecurityOpts = ["no-new-privileges:true"],
            NetworkMode = "none",
            Attach = true,
            MustRun = false,
            Restart = "no",
            Labels = labels.OfAnyContainer("files").Append((Name: EngineHints.ProjectLabel, Value: Deployment.Instance.ProjectName))
                .Select(l => new ContainerLabelArgs { Label = l.Name, Value = l.Value }).ToList(),
            Volumes = volumes,
            Uploads = uploads,
        };
        if (variable is not null)
        {
            args.Envs.Add(variable);
        }

        return new(name, args, options);
    }

    public static ContainerVolumeArgs Mount(Volume volume, string path) => new() { VolumeName = volume.Name!, ContainerPath = path };

    public static ContainerUploadArgs Upload(string home, NodeFile file) => new()
    {
        File = $"{home}/{file.Path}",
        Content = file.Text,
        Permissions = file.Secret ? "0400" : "0444",
    };

    private IEnumerable<ContainerUploadArgs> Uploads(NodeSecrets secrets) =>
        InstalledScripts.OfNodes.Select(s => new ContainerUploadArgs { File = $"{Bin}/{s.Key}.new", Content = s.Value, Permissions = "0444" })
            .Concat(NodeFiles.OfForm(plan, secrets).Select(f => Upload(DockerNames.FormHome, f)))
            .Concat(plan.Nodes.SelectMany(n => NodeFiles.Of(n, secrets).Select(f => Upload(DockerNames.NodeHome(n.Name), f))))
            .Concat(plan.DataNodes.Select(n => Upload(DockerNames.NodeHome(n.Name), MemoryFile)));

    private NodeFile MemoryFile => new(
        $"conf/{MemoryBudget.NodeFileName}",
        plan.Memory!.NodeFile + new ClientLimits(request.Settings, plan.Shape).NodeFileLine(),
        Secret: false);
}
