using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.Manifests;
using RedisInfra.Engine.State;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Runs the program with the secrets that its Kubernetes deployments already have, and keeps the result in the state for renderings without a cluster.</summary>
/// <param name="reuse">The existing secrets, by deployment. A deployment that is not listed gets the state's generated secrets.</param>
internal sealed class RenderedSecrets(EngineSession session, StateStore store, IReadOnlyDictionary<string, SecretReuse> reuse)
{
    private const string StateType = "redisinfra:render:Secrets";

    /// <summary>Returns the Secrets that were last rendered with this state.</summary>
    public static DeployedSecrets Recall(StackState state, string deployment)
    {
        var stored = state.Current(new(StateType, deployment))?.Outputs["secrets"] as JsonArray ?? [];
        return DeployedSecrets.Among(deployment, stored.OfType<JsonObject>());
    }

    /// <exception cref="SettingsException">The stack file's rotation counters do not fit the deployed secrets.</exception>
    public async Task<ImmutableArray<RecordedResource>> RecordAsync(StackEngine engine)
    {
        var resources = await engine.RecordAsync(session.RunWith(reuse), store, ManifestWriters.All);
        var errors = reuse.OrderBy(each => each.Key, StringComparer.Ordinal)
            .SelectMany(each => each.Value.Errors.Select(error => error.Under($"redisinfra:deployments.{each.Key}")));
        StackSession.ThrowIfAny(errors);
        return resources;
    }

    /// <summary>Stores the Secrets among the resources, and warns of certificates that could not be renewed.</summary>
    public void Remember(IEnumerable<RecordedResource> resources)
    {
        var secrets = KubernetesWriter.ManifestsOf(resources).Where(manifest => LiveObjects.KindOf(manifest) == "Secret");
        foreach (var group in secrets.GroupBy(secret => LiveObjects.LabelOf(secret, "instance"), StringComparer.Ordinal))
        {
            if (group.Key is not { } deployment)
                continue;
            var rendered = DeployedSecrets.Among(deployment, group);
            Save(deployment, rendered);
            WarnIfCertificateExpiresSoon(deployment, rendered);
        }

        store.Close();
    }

    private void Save(string deployment, DeployedSecrets rendered)
    {
        var key = new ResourceKey(StateType, deployment);
        store.Put(new ResourceState
        {
            Number = store.Query(state => state.Current(key)?.Number ?? state.NextNumber()),
            Key = key,
            Id = deployment,
            Status = ResourceStatus.Done,
            Inputs = [],
            Outputs = new JsonObject { ["secrets"] = new JsonArray([.. rendered.All.Select(secret => secret.DeepClone())]) },
        });
    }

    private void WarnIfCertificateExpiresSoon(string deployment, DeployedSecrets rendered)
    {
        if (rendered.Certificates is not { } certificates || certificates.End is not { } expiry)
            return;
        if (expiry - session.Time.GetUtcNow() < RunningCertificates.RenewalWindow)
            session.Warn($"{deployment}: its certificate expires at {expiry:u}, and this machine lacks the CA's key to renew it. Run `redisinfra rotate --stack {session.Stack} --certificates` [ca-key-missing]");
    }
}
