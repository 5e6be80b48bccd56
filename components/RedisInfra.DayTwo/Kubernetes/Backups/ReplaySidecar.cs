using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>
/// The temporary server of <c>restore --at --in-cluster</c>. The verifier image has no Redis, so a second container with a data
/// node's image and memory runs it. The two containers exchange files in a shared volume, and need no right in the cluster.
/// </summary>
/// <param name="directory">The shared volume.</param>
internal sealed class ReplaySidecar(string directory, TimeProvider time) : IDisposable
{
    private const string Name = "replay";
    private const string SharedPath = "/replay";

    // The first line of `request` is the file to load, and the second has the server's options. The server gets a
    // copy, so the file is deleted to free its space.
    private const string Serve = $$"""
        cd {{SharedPath}}
        while :; do touch alive; sleep 1; done &
        until [ -e done ]; do
          [ -e request ] || { sleep 0.2; continue; }
          { read -r file; read -r options; } <request
          rm request
          status=0
          { cat "$file" || touch unread; rm -f "$file"; } | (set -- $options; {{RestoreDrillPod.Rehearse}}) >output 2>errors || status=$?
          [ ! -e unread ] || status=1
          echo "$status" >status.new
          mv status.new status
        done
        """;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);

    /// <summary>Also covers the time to pull the server's image.</summary>
    private static readonly TimeSpan s_longestSilence = TimeSpan.FromMinutes(5);

    /// <summary>Adds the container to a pod of the verifier, and makes the shared volume the verifier's temporary directory.</summary>
    public static async Task AddToAsync(V1PodSpec pod, V1Container verifier, KubernetesAccess access, CancellationToken stop)
    {
        var node = (await RestoreDrillPod.FindIdleNodeAsync(access, stop))?.Spec
            ?? throw CommandException.Failed(TemporaryJob.Failed, $"{access.Name}: has no StatefulSet of data nodes. Deploy first");
        var server = node.Containers[0];
        var withoutSecrets = node.Volumes.Where(volume => volume.Secret is null && volume.Projected is null).ToList();
        server.VolumeMounts = [.. server.VolumeMounts.Where(mount => withoutSecrets.Exists(volume => volume.Name == mount.Name))];
        // Both pods have volumes such as `configuration`, with other contents.
        foreach (var mount in server.VolumeMounts)
            mount.Name = $"{Name}-{mount.Name}";
        foreach (var volume in withoutSecrets)
            volume.Name = $"{Name}-{volume.Name}";

        (server.Name, server.Command, server.Args) = (Name, ["sh", "-c", Serve.Replace("$", "$$", StringComparison.Ordinal)], null);
        var shared = new V1VolumeMount { Name = Name, MountPath = SharedPath };
        server.VolumeMounts.Add(shared);
        verifier.VolumeMounts.Add(shared);
        verifier.Env.Add(new() { Name = "TMPDIR", Value = SharedPath });
        pod.Containers.Add(server);
        pod.Volumes = [.. pod.Volumes, .. withoutSecrets, new() { Name = Name, EmptyDir = new() }];
    }

    /// <inheritdoc cref="Verification.TemporaryServer"/>
    public async Task<string?> LoadAsync(string file, ImmutableArray<string> options, Stream output, CancellationToken stop)
    {
        var requestedAt = time.GetUtcNow().UtcDateTime;
        await File.WriteAllLinesAsync(PathOf("request.new"), [file, string.Join(' ', options)], stop);
        File.Move(PathOf("request.new"), PathOf("request"));

        bool IsSilent() => time.GetUtcNow().UtcDateTime - new[] { requestedAt, File.GetLastWriteTimeUtc(PathOf("alive")) }.Max() > s_longestSilence;

        await Polling.UntilAsync(() => Task.FromResult(File.Exists(PathOf("status")) || IsSilent()), TimeSpan.MaxValue, s_pause, time, stop);
        if (!File.Exists(PathOf("status")))
            return $"does not answer; look at the pod's container `{Name}`, which may have run out of memory";

        var status = (await File.ReadAllTextAsync(PathOf("status"), stop)).Trim();
        await using (var printed = File.OpenRead(PathOf("output")))
            await printed.CopyToAsync(output, stop);
        File.Delete(PathOf("status"));
        File.Delete(PathOf("output"));
        return status == "0" ? null : $"exited with {status}: {(await File.ReadAllTextAsync(PathOf("errors"), stop)).Trim()}";
    }

    /// <summary>Lets the container end, so that the Job does.</summary>
    public void Dispose() => File.WriteAllText(PathOf("done"), "");

    private string PathOf(string file) => Path.Combine(directory, file);
}
