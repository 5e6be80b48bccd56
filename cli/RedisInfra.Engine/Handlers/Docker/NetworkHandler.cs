using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;

namespace RedisInfra.Engine.Handlers.Docker;

/// <summary>Handles <c>docker.Network</c>. Any change replaces it.</summary>
internal sealed class NetworkHandler(DockerCli docker) : DockerHandler(docker)
{
    protected override string ObjectType => "network";

    protected override ImmutableArray<string> Supported => ["name", "driver", "ipamConfigs", "labels", "internal", "attachable", "ipv6"];

    public override async Task<OperationResult> CreateAsync(OperationContext context)
    {
        var (provider, inputs) = (context.Resource.Provider, context.Resource.Inputs);
        var name = (string)inputs["name"]!;
        if (await FindOwnAsync(provider, inputs) is { } found)
        {
            // Reuse the network if it matches. This resource or an interrupted run created it.
            if (HasSubnets(found, inputs))
                return new((string)found["Id"]!, (JsonObject)inputs.DeepClone());
            await DeleteAsync(context);
        }

        var id = await Docker.RunCheckedAsync(new(provider, [.. Arguments(inputs), name], context.Running));
        return new(id, (JsonObject)inputs.DeepClone());
    }

    /// <summary>Removes the stack's containers first, because a stopped container cannot start once its network is gone. They are created again in the new network.</summary>
    public override async Task DeleteAsync(OperationContext context)
    {
        var (provider, inputs) = (context.Resource.Provider, context.Resource.Inputs);
        var name = (string)inputs["name"]!;
        var stack = Labels(inputs).FirstOrDefault(l => l.Name == "redisinfra.stack").Value;
        var attached = await AttachedContainersAsync(provider, name);
        var foreign = attached.Where(each => each.Stack != stack).Select(each => each.Container).ToList();
        if (foreign.Count > 0)
            throw new OperationException($"network {name} is still in use by {string.Join(" and ", foreign)}: stop or disconnect the containers that are not part of this stack (docker network disconnect {name} {foreign[0]})");

        var isShared = attached.Any(each => each.Container == $"{name}-{EngineHints.NetworkHolderRole}");
        await StopAndRemoveAsync(context, attached.Select(each => each.Container), withSharers: isShared);
        await Docker.RemoveAsync(new(provider, ["network", "rm", name], context.Running));
    }

    public override async Task<ProbeResult> ProbeAsync(ResourceState resource)
    {
        var name = resource.Inputs["name"];
        if (await FindOwnAsync(resource.Provider, resource.Inputs) is not { } found)
            return ProbeResult.Drifted($"network {name} does not exist");
        return HasSubnets(found, resource.Inputs) ? ProbeResult.Unchanged : ProbeResult.Drifted($"network {name} has a different subnet");
    }

    /// <summary>Returns the network's running containers, each with its stack label.</summary>
    private async Task<IReadOnlyCollection<(string Stack, string Container)>> AttachedContainersAsync(JsonObject provider, string network)
    {
        var lines = await Docker.RunCheckedAsync(new(provider, ["ps", $"--filter=network={network}", "--format={{.Label \"redisinfra.stack\"}}/{{.Names}}"]));
        return [.. lines.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split('/', 2)).Select(parts => (parts[0], parts[1]))];
    }

    private static IEnumerable<string> Arguments(JsonObject inputs)
    {
        yield return "network";
        yield return "create";
        if ((string?)inputs["driver"] is { } driver)
            yield return $"--driver={driver}";
        if ((bool?)inputs["internal"] ?? false)
            yield return "--internal";
        if ((bool?)inputs["attachable"] ?? false)
            yield return "--attachable";
        if ((bool?)inputs["ipv6"] ?? false)
            yield return "--ipv6";
        foreach (var pool in inputs["ipamConfigs"] as JsonArray ?? [])
        {
            yield return $"--subnet={pool!["subnet"]}";
            if ((string?)pool["gateway"] is { } gateway)
                yield return $"--gateway={gateway}";
        }

        foreach (var (name, value) in Labels(inputs))
            yield return $"--label={name}={value}";
    }

    /// <summary>Whether the network has the planned subnets. If none are planned, any subnet will do.</summary>
    private static bool HasSubnets(JsonObject found, JsonObject inputs)
    {
        var planned = Subnets(inputs["ipamConfigs"], "subnet");
        return planned.Count == 0 || planned.SetEquals(Subnets(found["IPAM"]?["Config"], "Subnet"));
    }

    private static HashSet<string> Subnets(JsonNode? pools, string name) =>
        (pools as JsonArray ?? []).Select(p => (string?)p![name] ?? "").ToHashSet(StringComparer.Ordinal);
}
