using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Rotates the secrets of deployments that <c>render</c> and <c>kubectl apply</c> made. It changes only their Secrets, and runs the form Job.</summary>
/// <param name="deployments">The deployments that are rotated. The caller holds their Leases.</param>
internal sealed class RenderedRotation(EngineSession session, DeployedStack stack, IReadOnlyList<RunningDeployment> deployments)
{
    private IEnumerable<KubernetesAccess> Accesses => deployments.Select(PlatformAccess.Of).Cast<KubernetesAccess>();

    /// <summary>
    /// Makes the nodes also accept the next secrets from this machine's state, without changing those in use.
    /// The form Job always runs, which also finishes an interrupted rotation.
    /// </summary>
    /// <returns>Whether the clients must get a new CA bundle before the rotation can go on.</returns>
    /// <exception cref="CommandException">Pulumi manages a deployment, or the stack file has other changes to its Secrets.</exception>
    public async Task<bool> PrepareAsync(Rotation rotation, CancellationToken stop)
    {
        foreach (var deployment in deployments)
            await NodeMaintenance.Of(deployment, session.Time).RequireSteadyAsync(stop);
        var mode = rotation switch
        {
            { Certificates: true } => SecretReuseMode.ReplaceNextAuthority,
            { User: null } => SecretReuseMode.ReplaceNextPasswords,
            _ => SecretReuseMode.Keep,
        };
        var changesBundle = false;
        await ApplyAsync(mode, (name, live, rendered) =>
        {
            RefuseOtherChanges(name, live, rendered);
            changesBundle |= rotation.Certificates && live.Certificates?.Authority != rendered.Certificates?.Authority;
        }, stop);
        return changesBundle;
    }

    /// <summary>Applies the stack file's rotation counters.</summary>
    public Task ApplyAsync(CancellationToken stop) => ApplyAsync(SecretReuseMode.Keep, (_, _, _) => { }, stop);

    /// <param name="inspect">Gets each deployment's name, live Secrets and new Secrets before anything is changed.</param>
    private async Task ApplyAsync(SecretReuseMode mode, Action<string, DeployedSecrets, DeployedSecrets> inspect, CancellationToken stop)
    {
        if (!stack.IsRendered)
        {
            throw CommandException.Failed(
                "needs-pulumi-state",
                $"stack '{session.Stack}' was deployed with `pulumi up`, whose next update would undo a rotation that its state lacks. Run this command where `pulumi stack output --stack {session.Stack}` works");
        }

        var (file, _) = session.ReadConfiguration();
        file.Export();
        session.Servers = await ClusterServers.ReadAsync(Accesses);
        var reuse = new Dictionary<string, SecretReuse>(StringComparer.Ordinal);
        foreach (var access in Accesses)
            reuse[access.Name] = new(await new LiveObjects(access).ReadSecretsAsync(stop), mode);
        using var store = session.OpenStore(file.EncryptionSalt);
        using var engine = session.CreateEngine();
        var secrets = new RenderedSecrets(session, store, reuse);
        var resources = await secrets.RecordAsync(engine);
        var manifests = reuse.Keys.ToDictionary(name => name, name => StackManifests.Of(resources, name), StringComparer.Ordinal);
        foreach (var (name, own) in manifests)
            inspect(name, reuse[name].Deployed, DeployedSecrets.Among(name, OfKind(own, "Secret")));

        ConnectionSecretRollout DeliveryOf(KubernetesAccess access) => new(access, [.. manifests[access.Name].Where(ConnectionSecretLayout.IsDelivered)]);
        foreach (var access in Accesses)
            await DeliveryOf(access).CheckAsync(stack.UpCommand, stop);

        secrets.Remember(resources.Where(resource => LiveObjects.LabelOf(resource.Inputs, "instance") is { } name && reuse.ContainsKey(name)));
        var view = session.CreateView(json: false);
        foreach (var access in Accesses)
        {
            var job = OfKind(manifests[access.Name], "Job").First(manifest => LiveObjects.LabelOf(manifest, "component") == "form");
            var rollout = new SecretRollout(access, session.Time);
            await view.WhileAsync($"updating the Secrets of {access.Name}", async () =>
            {
                await rollout.ApplyAsync(OfKind(manifests[access.Name], "Secret"), job, stop);
                await DeliveryOf(access).ApplyAsync();
                return true;
            });
        }
    }

    /// <summary>Returns the manifests of a kind, without the applications' connection Secrets.</summary>
    private static List<JsonObject> OfKind(ImmutableArray<JsonObject> manifests, string kind) =>
        [.. manifests.Where(manifest => LiveObjects.KindOf(manifest) == kind && !ConnectionSecretLayout.IsDelivered(manifest))];

    private void RefuseOtherChanges(string name, DeployedSecrets live, DeployedSecrets rendered)
    {
        var changesPasswords = PasswordsOf(rendered).Except(PasswordsOf(live), StringComparer.Ordinal).Any();
        // A certificate may be issued again from the same CA, so only the CA is compared.
        if (changesPasswords || (rendered.Certificate is not null && CurrentCaOf(rendered) != CurrentCaOf(live)))
            throw CommandException.Failed("changes-not-applied", $"{name}: the stack file has unapplied changes to its Secrets, possibly from an earlier rotation: run `{stack.UpCommand}` first");
    }

    /// <summary>Returns each password in use with its key, as text that can be compared.</summary>
    private static IEnumerable<string> PasswordsOf(DeployedSecrets secrets) => SecretContent.Of(secrets.Internal)
        .Concat(SecretContent.Of(secrets.Auth))
        .Where(entry => entry.Key != SecretLayout.AcceptedKey)
        .Select(entry => $"{entry.Key} {entry.Value.TrimEnd('\n')}");

    /// <summary>Returns the first certificate of the CA bundle.</summary>
    private static string? CurrentCaOf(DeployedSecrets secrets) => secrets.Certificates?.Authority.Split("-----END")[0];
}
