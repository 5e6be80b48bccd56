using System.Collections.Immutable;

namespace Pulumi;

// Calls providers' functions and resources' methods.
public sealed partial class Deployment
{
    internal async Task<OutputData<T>> InvokeAsync<T>(string token, InvokeArgs? args, InvokeOptions? options)
    {
        var wire = await WireSerializer.SerializeEachAsync((args ?? InvokeArgs.Empty).ToInputs(), $"invoke:{token}")
            .ConfigureAwait(false);
        var all = CombineAll(wire);
        if (!all.IsKnown)
            return new(Dependencies.None, default!, IsKnown: false, IsSecret: false);

        var resources = all.Resources;
        if (options is InvokeOutputOptions outputOptions)
        {
            var dependsOn = await ((Output<ImmutableArray<Resource>>)outputOptions.DependsOn).ValueOrDefaultAsync().ConfigureAwait(false);
            await Dependencies.WhenRegisteredAsync(dependsOn.IsDefault ? [] : dependsOn).ConfigureAwait(false);
            resources = Dependencies.Union(resources, dependsOn.IsDefault ? [] : [.. dependsOn]);
        }

        var provider = options?.Provider ?? options?.Parent?.GetProvider(token);
        if (Engine is null)
            return await CallMocksAsync<T>(token, wire, resources, provider).ConfigureAwait(false);

        // A preview doesn't call a function that depends on a resource which is still to be created.
        foreach (var resource in Dependencies.LeavesOf(resources).OfType<CustomResource>())
        {
            if (!(await resource.Id.Data.ConfigureAwait(false)).IsKnown)
                return new(Dependencies.None, default!, IsKnown: false, IsSecret: false);
        }

        var version = options?.Version ?? ProviderDefaults.VersionOf(typeof(T));
        return ToResult<T>(await Engine.InvokeAsync(token, wire, provider, version).ConfigureAwait(false), resources);
    }

    internal async Task<OutputData<T>> CallAsync<T>(string token, CallArgs? args, Resource? self, CallOptions? options)
    {
        if (Engine is not null)
            throw new NotSupportedException($"{token}: calling a resource's method on the Pulumi engine needs the official packages.");

        var wire = await WireSerializer.SerializeEachAsync((args ?? CallArgs.Empty).ToInputs(), $"call:{token}")
            .ConfigureAwait(false);
        if (self is not null)
            wire["__self__"] = await WireSerializer.SerializeAsync(self, token).ConfigureAwait(false);

        var provider = options?.Provider ?? self as ProviderResource ?? options?.Parent?.GetProvider(token);
        return await CallMocksAsync<T>(token, wire, CombineAll(wire).Resources, provider).ConfigureAwait(false);
    }

    private async Task<OutputData<T>> CallMocksAsync<T>(
        string token, Dictionary<string, WireValue> args, ImmutableHashSet<Resource> resources, ProviderResource? provider)
    {
        // As in the official package, the user's mocks never see a request for a resource that was not registered.
        if (token == "pulumi:pulumi:getResource" && args["urn"].Value is string urn && !IsRegistered(urn))
            throw new InvalidOperationException($"Unknown resource {urn}");

        var result = await _mocks.CallAsync(new()
        {
            Token = token,
            Args = Registration.ToInputs(args),
            Provider = provider is null ? "" : await provider.GetReferenceAsync().ConfigureAwait(false),
        }).ConfigureAwait(false);

        return ToResult<T>(await ToStateAsync(result).ConfigureAwait(false), resources);
    }

    private static OutputData<T> ToResult<T>(Dictionary<string, WireValue> state, ImmutableHashSet<Resource> resources)
    {
        var all = CombineAll(state);
        var values = state.ToImmutableDictionary(value => value.Key, value => value.Value.Value);
        return new(resources, WireConverter.Convert<T>(values), all.IsKnown, all.IsSecret);
    }

    private static WireValue CombineAll(Dictionary<string, WireValue> values) =>
        values.Values.Aggregate(WireValue.Plain(null), (all, value) => all.Combine(value));
}
