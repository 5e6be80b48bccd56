using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.Manifests;
using RedisInfra.Stacks;

namespace RedisInfra.Engine;

/// <summary>The part of <c>render</c> in the <see cref="UpdateSequence"/>. It applies resources by writing them to files.</summary>
internal sealed class RenderUpdate(EngineSession session, IRunView view, string directory)
{
    private readonly RenderedChanges _changes = new(directory);

    private static ImmutableArray<PackageWriter> Writers => ManifestWriters.All;

    /// <returns>The lines to print.</returns>
    public async Task<string[]> RunAsync(bool withSecrets, ClusterSelector cluster, CancellationToken stop)
    {
        // Units need neither the program nor the state, so they can also be rendered for a stack that Pulumi deploys.
        var systemd = new StackUnits(session);
        var units = new RenderResult([.. systemd.Units.Select(unit => new RenderedFile(unit.Path, unit.Text))], [.. systemd.NotesFor(directory)]);
        if (systemd.CoversStack)
            return Write([units]);

        var (file, config) = session.Configure();
        StackConfig.ThrowIfAny(
        [
            .. new AksBackupDefaults(config.Cluster).ValidateRendering(),
            .. StackSampleValues.ValidateRendering(config),
        ]);
        var (named, whyNoCluster) = cluster.SelectIfNamed(config.Cluster);
        session.Servers = await ClusterServers.FindForRenderingAsync(config, named, _changes);
        config = config.With(session.Servers);
        using var store = withSecrets ? session.OpenStore(file.EncryptionSalt) : null;
        var secrets = store is null ? null : new RenderedSecrets(session, store, await new ExistingSecrets(session, config, store.State, new(directory), cluster).FindAsync(stop));
        var request = EmbeddedPreflight.Request(session, config, RecordOwner.Render, stop);
        var rendered = _changes.Describe(request.Deployments, named, whyNoCluster);
        request = request with
        {
            Deployments = rendered,
            Confirmed = config.Confirm.RemoveRange(config.Confirm.Keys.Except(rendered.Select(next => next.Name), StringComparer.Ordinal)),
            IsPreview = true,
        };
        var verdict = await EmbeddedPreflight.Sequence(session, request, view, stop).GuardAsync();
        EmbeddedPreflight.Enforce(session, verdict);
        if (verdict.Unconfirmed.IsEmpty)
        {
            string[] uncompared = _changes.HasUncompared(verdict.Updates) ? [$"rendered as new, without a comparison with running deployments: {whyNoCluster}"] : [];
            return [.. await WriteAsync(verdict.Updates, secrets, units), .. uncompared];
        }

        var instructions = $"Nothing was written. To confirm, {StackPreflight.Instructions(session.Stack, verdict.Unconfirmed)}";
        throw CommandException.Usage(string.Join('\n', [.. verdict.Unconfirmed.Select(confirmation => confirmation.ToString()), instructions]));
    }

    private async Task<string[]> WriteAsync(ImmutableArray<DeploymentUpdate> updates, RenderedSecrets? secrets, RenderResult units)
    {
        // Export the configuration again, so that the program still renders the shards that must be drained.
        var draining = _changes.Draining(updates);
        if (draining.Count > 0)
            StackFile.Read(session.Project, session.Stack, [.. session.Overrides, .. draining.Select(DrainingOverride)], session.Passphrases.Decrypt).Export();

        var resources = _changes.WithGrownVolumes(await RecordAsync(secrets), updates);
        resources = [.. RenderedJobNames.Assign(resources, directory, _changes.LiveJobs(updates))];
        CheckSizes(resources);
        var rendered = Writers.Select(writer => writer.Write([.. resources.Where(r => PackageOf(r) == writer.Package)], secrets is not null));
        var written = Write([.. rendered, units]);
        secrets?.Remember(resources);

        return
        [
            .. written,
            .. NotRenderedNotes(resources),
            .. draining.Select(DrainingNote),
            .. updates.Where(update => update.StartsEmpty).Select(ReplacementNote),
        ];
    }

    private void CheckSizes(IEnumerable<RecordedResource> resources)
    {
        var objects = KubernetesWriter.ManifestsOf(resources).Select(manifest => (Kind: (string)manifest["kind"]!, Manifest: manifest)).ToList();
        StackConfig.ThrowIfAny(objects.SelectMany(each => ObjectSize.Errors(each.Kind, each.Manifest)).Select(error => error.Under(StackPreflight.Path)));
        foreach (var warning in objects.Select(each => ObjectSize.WarningForKubectl(each.Kind, each.Manifest)).OfType<string>())
            session.Warn(warning);
    }

    /// <returns>The lines to print.</returns>
    private string[] Write(List<RenderResult> rendered)
    {
        var files = rendered.SelectMany(result => result.Files).ToList();
        if (files.Count == 0)
        {
            throw CommandException.Usage(
                "nothing-to-render",
                $"stack '{session.Stack}' has nothing to render: it has no Kubernetes or Azure resources, no `local` nodes, and neither "
                + "`backup.schedule` nor `backup.continuous`. Use `up` to deploy it");
        }

        new RenderDirectory(directory).Write(files);
        string[] ignored = files.Exists(file => file.Secret) ? ["git ignores the files with secrets. To commit one, encrypt it and use `git add --force`"] : [];
        return [$"{files.Count} files written to {directory}", .. ignored, .. rendered.SelectMany(result => result.Notes)];
    }

    private async Task<ImmutableArray<RecordedResource>> RecordAsync(RenderedSecrets? secrets)
    {
        using var engine = session.CreateEngine();
        var resources = secrets is null ? await engine.RecordAsync(session.Run, store: null, Writers) : await secrets.RecordAsync(engine);
        foreach (var resource in resources.Where(r => r.Key.Type == "kubernetes:core/v1:ConfigMap"))
            DeploymentOwner.Mark(resource.Inputs, session.Project.Name, session.Stack);
        return resources;
    }

    private static ConfigOverride DrainingOverride(KeyValuePair<string, int> deployment) => ConfigOverride.Parse(
        string.Create(CultureInfo.InvariantCulture, $"redisinfra:deployments.{deployment.Key}.platform.drainingShards={deployment.Value}"));

    private static string DrainingNote(KeyValuePair<string, int> deployment) => string.Create(
        CultureInfo.InvariantCulture,
        $"{deployment.Key}: {deployment.Value} of its shards must be drained of slots first. Apply these files and wait for the form Job to complete. Then render and apply again, ")
        + "and delete the StatefulSets and Services that are no longer rendered";

    private static string ReplacementNote(DeploymentUpdate update) =>
        $"{update.Name}: the new nodes start empty. Before you apply these files, delete the StatefulSets and Services that are no longer rendered";

    private static IEnumerable<string> NotRenderedNotes(IEnumerable<RecordedResource> resources)
    {
        foreach (var ofType in resources.GroupBy(r => r.Key.Type, StringComparer.Ordinal))
        {
            var package = PackageOf(ofType.First());
            var existsOnlyInState = package is "redisinfra" or "pulumi" or "random" or "tls";
            if (!existsOnlyInState && Writers.All(writer => writer.Package != package))
                yield return $"not rendered: {ofType.Count()} of {ofType.Key}, which `redisinfra up` deploys";
        }
    }

    private static string PackageOf(RecordedResource resource) => resource.Key.Type.Split(':')[0];
}
