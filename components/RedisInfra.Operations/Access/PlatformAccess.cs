using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Reads and writes one deployment's record, and reads its nodes' files, directly on the platform. It needs no engine's state.</summary>
internal abstract class PlatformAccess
{
    /// <summary>Where the deployment is. Two objects with the same location reach the same deployment.</summary>
    public abstract string Location { get; }

    /// <summary>Like <see cref="Location"/>, but unique among all clusters. Null if the cluster is not known.</summary>
    public virtual string? GlobalLocation => Location;

    /// <summary>The stack after which the deployment's directory or volumes are named. Null if the platform's names do not include it.</summary>
    public virtual string? Stack => null;

    /// <summary>Whether a daemon or an API server holds the deployment. Other projects use it too, and it may be down.</summary>
    public virtual bool IsSharedService => true;

    /// <summary>Returns whether the deployment moves, and is copied, with a folder.</summary>
    public virtual bool IsInside(string folder) => false;

    /// <summary>Whether an engine deletes the nodes by name, so that it would also delete nodes that the other engine has created since.</summary>
    public virtual bool DeletesNodesByName => false;

    /// <summary>Whether the platform stores the deployment as objects that can be compared with rendered manifests.</summary>
    public virtual bool HasManifests => false;

    /// <summary>Returns the access to a deployment from a stack's <c>targets</c> output, or null if its platform stores no record.</summary>
    /// <remarks>The output does not name a Kubernetes cluster, so such a deployment needs <see cref="KubernetesAccess.AttachAsync"/> first.</remarks>
    public static PlatformAccess? Of(RunningDeployment running) => running.Platform switch
    {
        DeploymentSpec.Local => LocalAccess.Find(running),
        DeploymentSpec.Docker => DockerAccess.Find(running),
        DeploymentSpec.Kubernetes => (running.Gateway as PodTunnel)?.Access,
        _ => null,
    };

    /// <summary>Looks for the deployment and its record. Changes nothing.</summary>
    /// <exception cref="CommandException">The record exists and cannot be read.</exception>
    public abstract Task<PlatformContents> InspectAsync();

    /// <summary>Replaces the record. A reader finds either the old or the new text, even after a crash.</summary>
    /// <param name="current">The result of <see cref="InspectAsync"/>.</param>
    /// <exception cref="CommandException">The record cannot be written.</exception>
    public abstract Task WriteRecordAsync(string text, PlatformContents current);

    /// <summary>Reads the files that the platform holds for the nodes. The result contains secrets, and is empty if they cannot be read.</summary>
    public abstract Task<DeployedFiles> ReadFilesAsync();

    /// <summary>Finds the Redis version in the record, or else in the nodes' image. The guards report a record or a platform that cannot be read.</summary>
    public async Task<DeployedServer> FindServerAsync()
    {
        try
        {
            var contents = await InspectAsync();
            if (contents.Parse()?.Applied.RedisVersion is { } recorded)
                return new(recorded);
            return contents.IsDeployed ? DeployedServer.Running(await ReadImagesAsync()) : new(Version: null, contents.HasData);
        }
        catch (CommandException)
        {
            return DeployedServer.None;
        }
    }

    /// <summary>Returns the names of the image that the nodes run. Empty if the platform has no images, or has no name for it.</summary>
    /// <exception cref="CommandException">The platform does not answer.</exception>
    public virtual Task<IEnumerable<string?>> ReadImagesAsync() => Task.FromResult<IEnumerable<string?>>([]);

    /// <summary>Returns the platform's own server for test restores, or null if the deployment's shell command starts one.</summary>
    public virtual TemporaryServer? CreateTemporaryServer(TimeProvider time) => null;

    /// <summary>Returns what the operator needs to connect to the nodes, or null if the platform's secret files are missing.</summary>
    public virtual async Task<RunningDeployment?> ConnectAsync(DeploymentSpec spec)
    {
        var files = spec.Auth || spec.Tls ? await ReadFilesAsync() : DeployedFiles.None;
        var password = spec.Auth ? files.OperatorPassword : null;
        var certificates = spec.Tls ? files.ClientCertificates : null;
        if ((spec.Auth && password is null) || (spec.Tls && certificates is null))
            return null;

        // Key counts note whether the data is persisted, and read that from this directive.
        var configuration = ImmutableSortedDictionary<string, string>.Empty.Add("appendonly", spec.Persistent ? "yes" : "no");
        var nodes = spec.Nodes.Select(node => node.ToRunning(configuration)).ToImmutableArray();
        return new()
        {
            Name = spec.Name,
            Topology = spec.Topology,
            Platform = spec.Platform,
            Shape = spec.Shape,
            Nodes = nodes,
            Subnet = spec.Subnet ?? ContainerSubnet.Of(spec.Platform, nodes),
            SentinelMaster = spec.SentinelMaster,
            OperatorPassword = password,
            Tls = spec.Tls,
            Certificates = certificates,
        };
    }
}
