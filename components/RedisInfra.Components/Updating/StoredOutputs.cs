using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;

namespace RedisInfra.Components;

/// <summary>
/// A child of a deployment that carries values from one update to the next, as its outputs in Pulumi's state. An alias or a stack rename carries it along.
/// It has no inputs, because the engine keeps the previous outputs only of a component that is unchanged.
/// </summary>
internal sealed class StoredOutputs : ComponentResource
{
    private readonly ProgramEngine _engine;
    private readonly string[] _keys;

    /// <param name="kind">The last part of the resource's type and name.</param>
    /// <param name="consequence">What the warning says if the values cannot be read.</param>
    public StoredOutputs(ProgramEngine engine, string kind, string component, Resource? parent, string[] keys, string consequence)
        : base($"redisinfra:index:{kind}", $"{component}-{kind.ToLowerInvariant()}", new ComponentResourceOptions { Parent = parent, Protect = false })
    {
        (_engine, _keys) = (engine, keys);
        Last = ReadAsync(consequence);

        // A saved plan must allow whatever the update stores. The engine's error would print the values, even secret ones.
        if (Deployment.Instance.IsDryRun)
            Register([.. keys.Select(_ => OutputUtilities.CreateUnknown(""))]);
    }

    /// <summary>The values of the last update, in the order of the keys. All are null for a new resource. Empty if the engine does not answer.</summary>
    public Task<string?[]> Last { get; }

    /// <summary>Stores a value for each key, except in a preview. The engine accepts this once, and keeps the previous values if it is not called.</summary>
    public void Save(params object?[] values)
    {
        if (_engine.IsUpdate)
            Register(values);
    }

    private void Register(object?[] values) =>
        RegisterOutputs(Output.Create(Last).Apply(_ => (IDictionary<string, object?>)_keys.Zip(values).ToDictionary(StringComparer.Ordinal)));

    private async Task<string?[]> ReadAsync(string consequence)
    {
        // If a dependency has failed, the update must not go on as if nothing were stored.
        var urn = await OutputUtilities.GetValueAsync(Urn);
        try
        {
            var resource = await EngineQueries.ReadResourceAsync(Deployment.Instance, urn);
            var state = resource.GetValueOrDefault("state") as ImmutableDictionary<string, object>;
            return [.. _keys.Select(key => state?.GetValueOrDefault(key) as string)];
        }
        catch (Exception e)
        {
            Log.Warn($"{GetResourceName()}: cannot read what the last update stored, so {consequence}: {e.Message}");
            return [];
        }
    }
}
