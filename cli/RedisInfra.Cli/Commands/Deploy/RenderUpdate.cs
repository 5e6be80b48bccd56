using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Engine;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.Manifests;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Commands;

/// <summary>The part of <c>render</c> in the <see cref="UpdateSequence"/>. It applies resources by writing them to files.</summary>
/// <param name="secrets">Null without <c>--with-secrets</c>.</param>
internal sealed class RenderUpdate(Session session, StackEngine engine, string directory, RenderedSecrets? secrets) : IUpdateEngine
{
    private static ImmutableArray<PackageWriter> Writers => ManifestWriters.All;

    public Task<bool> PlanAsync() => Task.FromResult(true);

    public Task<bool> ApproveAsync(PreflightResult verdict)
    {
        EmbeddedPreflight.Enforce(session, verdict);
        if (verdict.Unconfirmed.IsEmpty)
            return Task.FromResult(true);
        var instructions = $"Nothing was written. To confirm, {StackPreflight.Instructions(session.Stack, verdict.Unconfirmed)}";
        throw CommandException.Usage(string.Join('\n', [.. verdict.Unconfirmed.Select(confirmation => confirmation.ToString()), instructions]));
    }

    public async Task<AppliedUpdate?> ApplyAsync(ImmutableArray<DeploymentUpdate> updates)
    {
        // Export the configuration again, so that the program still renders the shards that must be drained.
        var draining = RenderedChanges.Draining(updates);
        if (draining.Count > 0)
            session.With(draining.Select(DrainingOverride)).Configure();

        var resources = RenderedChanges.WithGrownVolumes(await RecordAsync(), updates);
        resources = [.. RenderedJobNames.Assign(resources, directory, RenderedChanges.LiveJobs(updates))];
        var rendered = Writers.Select(writer => writer.Write([.. resources.Where(r => PackageOf(r) == writer.Package)], secrets is not null)).ToList();
        var files = rendered.SelectMany(result => result.Files).ToList();
        if (files.Count == 0)
        {
            var packages = string.Join(", ", Writers.Select(writer => writer.Package));
            throw CommandException.Usage(
                "nothing-to-render", $"stack '{session.Stack}' has nothing to render: only resources of {packages} can be rendered. Use `up` for the others");
        }

        new RenderDirectory(directory).Write(files);
        secrets?.Remember(resources);

        string[] lines =
        [
            $"{files.Count} files written to {directory}",
            .. rendered.SelectMany(result => result.Notes),
            .. NotRenderedNotes(resources),
            .. draining.Select(DrainingNote),
            .. updates.Where(update => update.StartsEmpty).Select(ReplacementNote),
        ];
        foreach (var line in lines)
            session.Services.Terminal.Out.WriteLine(line);
        return null;
    }

    private async Task<ImmutableArray<RecordedResource>> RecordAsync()
    {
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
