using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>
/// What Pulumi's state remembers of a component in a user's program, in place of a stack file's outputs. It takes two children, because each can be
/// written only once in an update.
/// </summary>
internal sealed class ComponentMemory(Redis redis)
{
    private readonly StoredOutputs _identity = new(
        redis.Engine, "Identity", redis.GetResourceName(), redis, ["name", "stack", "platform", "dataName", "directory", "folder"], "a rename or a copy would not be noticed");

    private readonly StoredOutputs _target = new(redis.Engine, "Target", redis.GetResourceName(), redis, ["target", "settings"], "a move would not be noticed");

    /// <summary>Returns null if the engine does not answer.</summary>
    public async Task<EngineMemory?> ReadAsync()
    {
        if (await _identity.Last is not [var name, var stack, var platform, var dataName, var directory, var folder])
            return null;

        // After a rename, the identity has the better explanation than the target.
        var running = await _target.Last is [{ } json, _] ? RunningDeployment.FromJson(json) : null;
        var isInPlace = running?.Name == redis.GetResourceName() && running.Stack == Deployment.Instance.StackName;

        // Paths are stored as hashes, so without an identity they must not pass for the deployment's directory.
        var settings = name is not null && await _target.Last is [_, { } stored]
            ? JsonSerializer.Deserialize<ImmutableDictionary<string, string>>(stored)
            : null;

        // A removal that the protection refused has deleted these two children, but not the record.
        var wasBegun = name is not null || await redis.Record!.ReadDrillsAsync() is not null;
        return new(isInPlace ? [running!] : [], settings is null ? [] : [new(redis.GetResourceName(), settings)])
        {
            Begun = wasBegun ? [redis.GetResourceName()] : [],
            Origins = name is null ? [] : [new(redis.GetResourceName(), new(name, stack, platform ?? "", dataName) { Directory = directory, Folder = folder })],
        };
    }

    /// <summary>Stores the identity, once the guards have passed.</summary>
    public async Task BeginAsync(PlannedDeployment next)
    {
        // An identity that could not be read was not checked, so it must stay.
        if (await _identity.Last is [])
            return;

        // Any other place is the same from every checkout, and storing the folder would show a change in each of them.
        var folder = PulumiCli.ProjectDirectory();
        var directory = next.Access is { } access && access.IsInside(folder) ? RealPath.Of(access.Location) : null;
        _identity.Save(next.Name, Deployment.Instance.StackName, next.Platform, next.DataName, directory, directory is null ? null : RealPath.Of(folder));
    }

    /// <summary>Stores the result of an update that has succeeded.</summary>
    public void Finish(PlannedDeployment deployed) => _target.Save(
        Output.CreateSecret(redis.Running.Apply(running => running.ToJson())),
        Output.CreateSecret(JsonSerializer.Serialize(deployed.Arguments)));
}
