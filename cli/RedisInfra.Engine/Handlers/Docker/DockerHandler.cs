using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;

namespace RedisInfra.Engine.Handlers.Docker;

/// <summary>
/// The base class for Docker resources with fixed names. A name is unique on the daemon, so a replacement deletes the old object first.
/// Labels distinguish this stack's objects from other objects of the same name.
/// </summary>
internal abstract class DockerHandler(DockerCli docker) : ResourceHandler
{
    private static readonly ImmutableArray<string> s_ownership = ["redisinfra.stack", "redisinfra.deployment"];

    public override bool HasExternalEffects => true;

    public override bool DeletesFirst => true;

    /// <summary>The Docker object type, such as <c>container</c>.</summary>
    protected abstract string ObjectType { get; }

    /// <summary>The inputs that this engine supports. Any other input is refused.</summary>
    protected abstract ImmutableArray<string> Supported { get; }

    protected DockerCli Docker => docker;

    public override bool Handles(string type) => type.StartsWith($"docker:index/{ObjectType}:", StringComparison.Ordinal);

    public override OperationKind KindOf(ImmutableArray<string> changed) => OperationKind.Replace;

    public override void Validate(JsonObject inputs) => RequireOnlySupportedInputs(inputs, Supported, $"a {ObjectType}");

    /// <summary>Inspects the object with the resource's name. Returns null if there is none.</summary>
    /// <exception cref="PreconditionFailedException">The object belongs to another stack or project.</exception>
    protected async Task<JsonObject?> FindOwnAsync(JsonObject provider, JsonObject inputs)
    {
        var name = (string)inputs["name"]!;
        var found = await docker.InspectAsync(provider, ObjectType, name);
        if (found is null)
            return null;

        var labels = LabelsOf(found);
        if ((string?)labels?[EngineHints.ProjectLabel] is { } project && !Labels(inputs).Contains((EngineHints.ProjectLabel, project)))
            throw new PreconditionFailedException($"{ObjectType} {name} belongs to project '{project}', which uses the same stack and deployment names on this Docker daemon: rename the deployment, or use another stack [owned-by-other-project]");
        if (!IsOwn(labels, inputs))
            throw new PreconditionFailedException($"{ObjectType} {name} already exists and does not belong to this stack: remove it (docker {ObjectType} rm {name}), or rename the deployment [name-taken]");
        return found;
    }

    public override async Task CheckAsync(ResourceState planned) => await FindOwnAsync(planned.Provider, planned.Inputs);

    /// <summary>Stops and removes the running containers that share a container's network namespace. They are created again in the new one.</summary>
    protected async Task RemoveSharersAsync(OperationContext context, string container)
    {
        var names = await docker.RunCheckedAsync(new(context.Resource.Provider, ["ps", $"--filter=label={EngineHints.NetworkOfLabel}={container}", "--format={{.Names}}"]));
        await StopAndRemoveAsync(context, names.Split('\n', StringSplitOptions.RemoveEmptyEntries), withSharers: false);
    }

    /// <summary>Descending names stop sentinels before data nodes, and replicas before the planned primary.</summary>
    protected async Task StopAndRemoveAsync(OperationContext context, IEnumerable<string> containers, bool withSharers)
    {
        foreach (var container in containers.OrderDescending(StringComparer.Ordinal))
        {
            if (withSharers)
                await RemoveSharersAsync(context, container);
            await docker.RemoveAsync(new(context.Resource.Provider, ["stop", container], context.Running));
            await docker.RemoveAsync(new(context.Resource.Provider, ["rm", container], context.Running));
        }
    }

    protected virtual JsonObject? LabelsOf(JsonObject found) => found["Labels"] as JsonObject;

    /// <summary>Reads the <c>labels</c> input, which the provider defines as a list of objects.</summary>
    protected static IEnumerable<(string Name, string Value)> Labels(JsonObject inputs) =>
        (inputs["labels"] as JsonArray ?? []).Select(l => ((string)l!["label"]!, (string?)l["value"] ?? ""));

    private static bool IsOwn(JsonObject? labels, JsonObject inputs) =>
        s_ownership.All(name =>
            (string?)labels?[name] is { } value && Labels(inputs).Contains((name, value)));
}
