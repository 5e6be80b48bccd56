using System.Text.Json;
using Pulumi;
using Pulumi.AzureNative.ContainerService;
using RedisInfra.Components.Azure;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Follows what Azure does to the stack's own cluster after the provider has written it. It needs the real engine.</summary>
internal sealed class LiveCluster(ProgramEngine engine, string name, AksSettings settings, Resource parent)
{
    private static readonly TimeSpan s_longestWait = TimeSpan.FromMinutes(15);

    private readonly StoredOutputs _memory = new(
        engine, "Revision", name, parent, ["revision"], "a refresh may be followed by an update of the cluster that changes nothing");

    // Another release may send other values for the same settings.
    private readonly string _revision = Digest.Of($"{VerificationRun.Release} {JsonSerializer.Serialize(settings)}");

    /// <summary>Whether the last update applied these same settings. It waits for the engine's answer.</summary>
    public bool IsUpToDate => OutputGuard.Wait(_memory.Last) is [var last] && last == _revision;

    /// <summary>Returns the cluster's name once its add-ons are installed, because Azure refuses to change a pool until then.</summary>
    public Output<string> NameOnceReady(ManagedCluster cluster)
    {
        if (!engine.IsUpdate)
            return cluster.Name;
        var ready = cluster.Id.Apply(_ => OutputGuard.RunAsync(WaitAsync));
        _memory.Save(Output.CreateSecret(ready.Apply(found => HasSystemPoolOfSettings(found) ? _revision : "")));
        return ready.Apply(_ => cluster.Name);
    }

    /// <summary>Returns the cluster's facts, which then stay known in the preview of an update.</summary>
    public AksFacts FactsOf(ManagedCluster cluster)
    {
        var given = AksFacts.Of(cluster);
        var found = AzurePreview.Read(engine, cluster, FindAsync);
        return new(
            given.Id,
            AzurePreview.Keep(given.OidcIssuerUrl, found, live => live.OidcIssuerProfile?.IssuerURL),
            AzurePreview.Keep(given.KubeletIdentity, found, AksFacts.KubeletOf));
    }

    private static bool IsBusy(GetManagedClusterResult? cluster) => cluster?.ProvisioningState is "Creating" or "Updating";

    // An update with --target may have left the cluster out.
    private bool HasSystemPoolOfSettings(GetManagedClusterResult? cluster) =>
        cluster is { AgentPoolProfiles.IsDefault: false } && cluster.AgentPoolProfiles.Any(
            pool => (pool.Name, pool.MinCount, pool.MaxCount) == (AksProfiles.SystemPoolName, settings.System.Min, settings.System.Max));

    private async Task<GetManagedClusterResult?> WaitAsync()
    {
        var cluster = await AzureChanges.SettledAsync(FindAsync, IsBusy, preview: false, TimeProvider.System, s_longestWait);

        // The update goes on, because it may change no pool.
        if (IsBusy(cluster))
        {
            Log.Warn($"{name}: the cluster is still {cluster!.ProvisioningState} after {Duration.Format(s_longestWait)}. "
                + "If Azure answers OperationNotAllowed, repeat the command later [azure-busy]");
        }

        return cluster;
    }

    private Task<GetManagedClusterResult?> FindAsync() => AksChangeGuard.FindAsync(settings, parent);
}
