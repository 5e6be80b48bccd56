using System.Text.Json.Nodes;
using RedisInfra.Engine.State;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Computes the outputs of a stack that was found in its cluster, by running the program with the cluster's secrets.</summary>
internal static class ClusterOutputs
{
    // These outputs are omitted, because only the state has the client certificate. The cluster has the servers' key, which no application should get.
    private static readonly string[] s_notInCluster = ["clientCertificate", "clientKey"];

    /// <summary>Returns null if the stack file has unapplied changes to the addresses, the users, TLS or authentication.</summary>
    public static async Task<StackOutputs?> ReadAsync(EngineSession session, DeployedStack stack, CancellationToken stop)
    {
        var reuse = new Dictionary<string, SecretReuse>(StringComparer.Ordinal);
        foreach (var access in stack.Deployments.Select(PlatformAccess.Of).Cast<KubernetesAccess>())
            reuse[access.Name] = new(await new LiveObjects(access).ReadSecretsAsync(stop), SecretReuseMode.Read);
        session.Servers = stack.Deployments.ToDictionary(
            live => live.Name, live => DeployedServer.None with { Proxies = new(live.Shape.HasPrimaryService, OnEveryNode: false) }, StringComparer.Ordinal);
        session.ReadSettings().File.Export();
        using var engine = session.CreateEngine();
        var outputs = await engine.RecordOutputsAsync(session.RunWith(reuse), ManifestWriters.All);

        if (!stack.Deployments.All(live => ConnectsAsPlanned(live, outputs)))
            return null;
        return new(OutputsOf(reuse.Keys, outputs.Plain), OutputsOf(reuse.Keys, outputs.Masked));
    }

    private static bool ConnectsAsPlanned(RunningDeployment live, StackOutputs planned)
    {
        var target = planned.Plain["targets"]?[live.Name]?.ToString();
        return target is not null && ConnectionOf(RunningDeployment.FromJson(target)) == ConnectionOf(live);
    }

    /// <summary>Returns everything that decides how clients connect, as text that can be compared.</summary>
    private static string ConnectionOf(RunningDeployment deployment)
    {
        var addresses = string.Join(' ', deployment.Nodes.Select(node => node.Address.ToString()).Order(StringComparer.Ordinal));
        var users = string.Join(' ', deployment.Users?.Keys ?? []);
        var external = deployment.External?.Addresses.Values.OrderBy(address => address.Port).ToList() ?? [];
        var outside = $"{string.Join(' ', external)} {deployment.External?.HasOwnCertificate}";
        return $"{addresses} {deployment.Shape.HasPrimaryService} {outside} {deployment.SentinelMaster} {deployment.Tls} {deployment.HasOperator} {users}";
    }

    /// <summary>Copies the outputs of the named deployments, without those that the cluster cannot supply.</summary>
    private static JsonObject OutputsOf(IEnumerable<string> names, JsonObject outputs)
    {
        var deployments = new JsonObject();
        foreach (var name in names)
        {
            var copy = outputs["deployments"]![name]!.DeepClone().AsObject();
            foreach (var output in s_notInCluster)
                copy.Remove(output);
            deployments[name] = copy;
        }

        return new JsonObject { ["deployments"] = deployments };
    }
}
