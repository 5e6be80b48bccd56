using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>
/// The nearest thing to a cluster without one: rendered manifests are applied, StatefulSets' pods and Jobs run as
/// containers with the users, files, volumes and restrictions that they ask for, names are looked up in a file that follows
/// the pods, and a pod that is made again has another address. No scheduler, no proxy, no admission.
/// </summary>
internal sealed class Cluster : IAsyncDisposable
{
    private static int s_nets;

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("redisinfra-k8s-");
    private readonly Lock _publishing = new();
    private ImmutableSortedDictionary<string, Pod> _pods = ImmutableSortedDictionary.Create<string, Pod>(StringComparer.Ordinal);
    private byte _net;
    private int _addresses = 9;

    private Cluster()
    {
        Prefix = $"k8s-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(3))}";
        File.WriteAllText(Hosts, "");
        File.WriteAllText(Lookup, "passwd: files\ngroup: files\nhosts: files\n");
    }

    public string Prefix { get; }

    public string Root => _root.FullName;

    public string Hosts => Path.Combine(Root, "hosts");

    public string Lookup => Path.Combine(Root, "nsswitch.conf");

    public Manifests Manifests { get; private set; } = null!;

    /// <summary>Which pods with an account's token may ask; null where there is none.</summary>
    public ApiServer? Api { get; private set; }

    /// <summary>Where pods reach this process.</summary>
    public string Gateway => Address(1);

    /// <summary>Whether names lead to IPv6 addresses alone.</summary>
    public bool IPv6 { get; private init; }

    public IReadOnlyCollection<Pod> Pods => [.. _pods.Values];

    /// <summary>The host that a pod runs on.</summary>
    public required Func<string, string> HostOf { get; init; }

    public Pod this[string name] => _pods[name];

    public static async Task<Cluster> CreateAsync(Func<string, string>? hostOf = null, bool ipv6 = false)
    {
        var cluster = new Cluster { HostOf = hostOf ?? (pod => pod), IPv6 = ipv6 };
        // The engine tells which subnet is free: another run may have one, or have left it behind.
        for (var tried = 0; ; tried++)
        {
            cluster._net = (byte)Interlocked.Increment(ref s_nets);
            var (code, output) = await Docker.TryAsync(
                ["network", "create", "--internal", .. ipv6 ? ["--ipv6"] : Array.Empty<string>(), "--subnet", cluster.Subnet, cluster.Prefix]);
            if (code == 0)
                return cluster;
            if (!output.Contains("overlap", StringComparison.Ordinal) || tried == byte.MaxValue)
                throw new InvalidOperationException($"no network {cluster.Subnet}: {output}");
        }
    }

    private string Subnet => $"{Address(0)}/{(IPv6 ? 64 : 24)}";

    /// <summary>redis-cli, as the deployment's connections ask for it.</summary>
    public string Cli => (TestImage.Name.Contains("valkey", StringComparison.Ordinal) ? "valkey-cli" : "redis-cli")
        + (Manifests.Of("Secret").Any(s => Manifests.NameOf(s) == "data-certificate") ? " --tls --cacert /etc/redis-node-passwords/ca.crt" : "");

    public string NextAddress() => Address(Interlocked.Increment(ref _addresses));

    // Outside of 10.192.0.0/10 and 10.64.0.0/10, where Docker's tests deploy meanwhile.
    private string Address(int host) => IPv6
        ? string.Create(CultureInfo.InvariantCulture, $"fd00:214:{_net}::{host:x}")
        : string.Create(CultureInfo.InvariantCulture, $"10.160.{_net}.{host}");

    /// <summary>Applies what a stack renders: files reach running pods, StatefulSets grow, shrink and roll.</summary>
    /// <param name="ready">Until when the next pod of a rollout waits; default: until one is ready.</param>
    public async Task ApplyAsync(string stack, Func<Pod, Task>? ready = null)
    {
        var before = Manifests;
        Manifests = await Manifests.RenderAsync(Root, stack);
        foreach (var pod in Pods)
            pod.Refresh();
        await Task.WhenAll(Manifests.Of("StatefulSet").Select(set => ReconcileAsync(set, before, ready ?? UntilReadyAsync)));
    }

    /// <summary>Runs the Jobs of the applied manifests; what they said.</summary>
    public async Task<string> RunJobsAsync() => string.Join('\n', await Task.WhenAll(Manifests.Of("Job").Select(job =>
        new Pod(this, Manifests.NameOf(job), (JsonObject)job["spec"]!["template"]!["spec"]!, null, null).RunAsync())));

    /// <summary>Runs the pod of the CronJob that takes backups, as its clock would; or with another verb.</summary>
    public async Task<string> RunBackupAsync(string verb = "backup", params string[] more)
    {
        var spec = (JsonObject)Manifests.Of("CronJob").Single()["spec"]!["jobTemplate"]!["spec"]!["template"]!["spec"]!.DeepClone();
        var words = spec["containers"]![0]!["args"]!.AsArray();
        words[0] = verb;
        foreach (var word in more)
            words.Add(word);
        return await new Pod(this, $"{verb}-{Guid.NewGuid():N}"[..14], spec, null, null).RunAsync();
    }

    /// <summary>Deletes the pods of a StatefulSet, but for some.</summary>
    public async Task DeleteAsync(string set, int keep = 0)
    {
        foreach (var pod in PodsOf(set).Skip(keep).Reverse().ToList())
        {
            await pod.DeleteAsync();
            lock (_publishing)
                _pods = _pods.Remove(pod.Name);
        }
    }

    /// <summary>Deletes pods one after the other, from the last to the first, as a rollout does.</summary>
    public async Task RollAsync(string set)
    {
        foreach (var pod in PodsOf(set).Reverse())
        {
            await pod.DeleteAsync();
            await pod.StartAsync();
            await UntilReadyAsync(pod);
        }
    }

    public IEnumerable<Pod> PodsOf(string set) => Pods.Where(p => p.Name[..p.Name.LastIndexOf('-')] == set)
        .OrderBy(p => int.Parse(p.Name[(p.Name.LastIndexOf('-') + 1)..], CultureInfo.InvariantCulture));

    public Task UntilReadyAsync() => Task.WhenAll(Pods.Select(UntilReadyAsync));

    public Task UntilReadyAsync(Pod pod) => Poll.UntilAsync(
        120, pod.IsReadyAsync, async () => $"{pod.Name} isn't ready: {(await Docker.TryAsync("logs", "--tail", "40", pod.Container)).Output}");

    /// <summary>Until the form script finds nothing to do.</summary>
    public async Task UntilFormedAsync()
    {
        var (observer, found) = (await ObserverAsync(), "");
        await Poll.UntilAsync(120, async () =>
        {
            (var code, found) = await observer.ExecAsync("sh", "/opt/redis-node/node.sh", "formed");
            return code == 0;
        }, () => Task.FromResult($"not formed: {found}"));
    }

    /// <summary>The files of a ConfigMap or Secret, or those that are asked for.</summary>
    public IEnumerable<(string Path, string Text)> FilesOf(JsonObject source, bool secret)
    {
        var name = (string)(source["name"] ?? source["secretName"])!;
        // What was brought into a running pod stays there when its source goes.
        if (Manifests.Of(secret ? "Secret" : "ConfigMap").SingleOrDefault(m => Manifests.NameOf(m) == name)?[secret ? "stringData" : "data"] is not JsonObject data)
            return [];
        return source["items"] is JsonArray items
            ? items.Select(i => ((string)i!["path"]!, (string)data[(string)i["key"]!]!))
            : data.Select(d => (d.Key, (string)d.Value!));
    }

    /// <summary>Lets names follow pods: headless Services their pods, the others whom they select.</summary>
    public void Publish()
    {
        lock (_publishing)
        {
            var lines = new StringBuilder("127.0.0.1 localhost\n");
            foreach (var service in Manifests.Of("Service"))
            {
                var host = $"{Manifests.NameOf(service)}.{service["metadata"]!["namespace"]}.svc.cluster.local";
                var headless = (string?)service["spec"]!["clusterIP"] == "None";
                foreach (var pod in Pods.Where(p => p.Exists && Selects(service, p)))
                    lines.Append(CultureInfo.InvariantCulture, $"{pod.Ip} {(headless ? $"{pod.Name}." : "")}{host}\n");
            }

            // Pods mount this very file, so it can't be replaced. One write that covers the old content leaves no stale line at its end.
            using var file = new FileStream(Hosts, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            file.Write(Encoding.UTF8.GetBytes(lines.ToString().PadRight((int)file.Length, '\n')));
        }
    }

    /// <summary>How often the lead moved so far: by sentinels' count, or by what a cluster's nodes said.</summary>
    public async Task<int> FailoversAsync()
    {
        if (Pods.FirstOrDefault(p => p.Name.EndsWith("sentinel-0", StringComparison.Ordinal)) is { } sentinel)
        {
            var lines = (await sentinel.OperatorAsync("SENTINEL", "MASTER", "mymaster")).Split('\n');
            return int.Parse(lines.SkipWhile(l => l != "config-epoch").ElementAt(1), CultureInfo.InvariantCulture);
        }

        var logs = await Task.WhenAll(Pods.Select(async p =>
            (File.Exists(LogOf(p)) ? File.ReadAllText(LogOf(p)) : "") + await p.LogAsync()));
        return logs.Sum(log => log.Split("Failover election won").Length - 1);
    }

    private string LogOf(Pod pod) => Path.Combine(Root, $"{pod.Name}.log");

    public async Task KeepLogAsync(Pod pod) =>
        File.AppendAllText(LogOf(pod), (await Docker.TryAsync("logs", "--timestamps", pod.Container)).Output + "\n--- gone\n");

    /// <summary>From now on there is an API server.</summary>
    /// <param name="slowness">What happens before a pod is made again that was killed; default: nothing.</param>
    public async Task ServeAsync(Func<Task>? slowness = null) => Api = await ApiServer.StartAsync(this, slowness);

    public async ValueTask DisposeAsync()
    {
        if (Api is not null)
            await Api.DisposeAsync();
        var (_, left) = await Docker.TryAsync("ps", "--all", "--quiet", "--filter", $"name=^{Prefix}-");
        if (left.Length > 0)
            await Docker.TryAsync(["rm", "--force", "--volumes", .. left.Split('\n')]);
        await Docker.TryAsync("network", "rm", Prefix);
        _root.Delete(recursive: true);
    }

    /// <summary>An idle pod with the form Job's files, in which clients and checks run.</summary>
    private async Task<Pod> ObserverAsync()
    {
        if (Observer is { Exists: true })
        {
            Observer.Refresh();
            return Observer;
        }

        var job = Manifests.Of("Job").First(j => Manifests.NameOf(j).Contains("-form-", StringComparison.Ordinal));
        var spec = (JsonObject)job["spec"]!["template"]!["spec"]!.DeepClone();
        spec["containers"]![0]!["command"] = new JsonArray("sleep", "3600");
        Observer = new Pod(this, "observer", spec, null, null);
        await Observer.StartAsync();
        return Observer;
    }

    public Pod? Observer { get; private set; }

    private static bool Selects(JsonObject service, Pod pod) => service["spec"]!["selector"]!.AsObject().All(s =>
        s.Key == "statefulset.kubernetes.io/pod-name" ? (string)s.Value! == pod.Name : (string?)pod.Labels?[s.Key] == (string)s.Value!);

    private async Task ReconcileAsync(JsonObject set, Manifests? before, Func<Pod, Task> ready)
    {
        var (name, replicas) = (Manifests.NameOf(set), (int)set["spec"]!["replicas"]!);
        var template = (JsonObject)set["spec"]!["template"]!;
        var old = before?.Of("StatefulSet").SingleOrDefault(s => Manifests.NameOf(s) == name);
        await DeleteAsync(name, keep: replicas);

        var changed = old is not null && !JsonNode.DeepEquals(old["spec"]!["template"], template);
        var made = new List<Task>();
        foreach (var i in Enumerable.Range(0, replicas).Reverse())
        {
            var podName = $"{name}-{i.ToString(CultureInfo.InvariantCulture)}";
            var volume = Path.Combine(Root, "volumes", podName);
            if (_pods.TryGetValue(podName, out var running) && !changed)
                continue;
            if (running is not null)
                await running.DeleteAsync();
            var pod = new Pod(this, podName, (JsonObject)template["spec"]!, (JsonObject)template["metadata"]!["labels"]!, volume);
            lock (_publishing)
                _pods = _pods.SetItem(podName, pod);
            made.Add(pod.StartAsync());
            if (running is not null)
            {
                await made[^1];
                await ready(pod);
            }
        }

        await Task.WhenAll(made);
    }
}
