using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;

namespace RedisInfra.Components;

/// <summary>
/// A child of a deployment that carries values from one update to the next, as its outputs in Pulumi's state. An alias or a stack rename carries it along.
/// It has no inputs, because the engine keeps the previous outputs only of a component that is unchanged.
/// </summary>
internal abstract class StoredOutputs(string type, string name, Resource? parent) : ComponentResource(type, name, new ComponentResourceOptions { Parent = parent })
{
    protected StoredOutputs(string type, Resource parent, string suffix)
        : this(type, $"{parent.GetResourceName()}-{suffix}", parent)
    {
    }

    /// <summary>Returns the outputs of the last update, which are empty for a new resource. Null if the engine does not answer.</summary>
    /// <param name="consequence">What the warning says in that case.</param>
    protected async Task<ImmutableDictionary<string, object>?> ReadStoredAsync(string consequence)
    {
        try
        {
            var urn = await OutputUtilities.GetValueAsync(Urn);
            var resource = await Deployment.Instance.InvokeAsync<ImmutableDictionary<string, object>>(
                "pulumi:pulumi:getResource", new DictionaryInvokeArgs(ImmutableDictionary<string, object?>.Empty.Add("urn", urn)));
            return resource.GetValueOrDefault("state") as ImmutableDictionary<string, object> ?? [];
        }
        catch (Exception e)
        {
            Log.Warn($"{GetResourceName()}: {consequence}: {e.Message}");
            return null;
        }
    }
}
