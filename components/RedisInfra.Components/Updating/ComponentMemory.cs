using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Keeps what a stack file has in its output <c>targets</c>: the deployment after the last successful update. With it, the guards notice a move to another
/// daemon, namespace, Azure service or platform.
/// </summary>
internal sealed class ComponentMemory(Resource parent) : StoredOutputs("redisinfra:index:Target", parent, "target")
{
    private const string Key = "target";

    /// <summary>Returns null if nothing is stored, or if the <see cref="ComponentIdentity"/> has the better explanation: a rename, or a folder that has moved.</summary>
    public async Task<EngineMemory?> ReadAsync(string name)
    {
        var stored = await ReadStoredAsync("cannot read where the deployment was, so a move would not be noticed");
        if (stored?.GetValueOrDefault(Key) is not string json)
            return null;
        var running = RunningDeployment.FromJson(json);
        var hasSameName = running.Name == name && running.Stack == Deployment.Instance.StackName;
        return hasSameName && PlatformAccess.Of(running) is not { IsSharedService: false } ? new([running], []) { IsOfStack = false } : null;
    }

    /// <summary>Stores the deployment. The engine keeps the previous one if this is not called.</summary>
    public void Save(RunningDeployment running) =>
        RegisterOutputs(new Dictionary<string, object?>(StringComparer.Ordinal) { [Key] = Output.CreateSecret(running.ToJson()) });
}
