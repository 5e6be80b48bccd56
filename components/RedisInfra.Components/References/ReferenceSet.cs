using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The references in a component's settings. It waits for those that are outputs (decision 11 in docs/internals/decisions.md).</summary>
internal sealed class ReferenceSet
{
    private const string CurrentLayout = "2";

    private readonly ProgramEngine _engine;
    private readonly ResourceArgs _args;
    private readonly ImmutableArray<Reference> _all;
    private readonly Task<ReferenceValue[]> _values;
    private StoredOutputs? _memory;
    private ResolvedReferences _resolved = ResolvedReferences.None;

    /// <param name="args">The component's own copy of its arguments.</param>
    public ReferenceSet(ProgramEngine engine, ResourceArgs args)
    {
        (_engine, _args) = (engine, args);
        _all = [.. Reference.In(args)];
        var outputs = _all.Where(reference => reference.Input is not null).ToList();
        Placeholders = new([.. outputs.Select(reference => new ReferenceValue(reference, reference.PlaceholderJson) { IsPlaceholder = true })]);
        _values = Task.WhenAll(outputs.Select(ReadAsync));
    }

    public bool HasOutputs => !Placeholders.Values.IsEmpty;

    /// <summary>Whether a release that stored no layout first deployed the component. <see cref="ResolveAsync"/> sets it.</summary>
    public bool IsFromEarlierRelease { get; private set; }

    /// <summary>A placeholder for each output, for the validation and the plan that cannot wait.</summary>
    public ResolvedReferences Placeholders { get; }

    /// <summary>Waits for the outputs. One that is unknown or null stays a placeholder.</summary>
    public async Task<ResolvedReferences> ReadAsync() =>
        new([.. (await _values).Select(value => HasNull(value) ? value with { Json = value.Reference.PlaceholderJson, IsPlaceholder = true } : value)]);

    /// <summary>
    /// Waits for the outputs. A preview takes the last update's value for one that is unknown, because Pulumi would otherwise plan to replace whatever uses it.
    /// </summary>
    /// <param name="parent">The parent of the resource that remembers the values.</param>
    /// <param name="path">The component's path in messages, if that is not its name.</param>
    /// <exception cref="RunException">An output has no value, or is unknown in an update.</exception>
    public async Task<ResolvedReferences> ResolveAsync(string name, Resource? parent, string? path = null)
    {
        if (_engine.IsLive)
            _memory = new(_engine, "References", name, parent, ["values", "secrets", "layout"], "a preview may show replacements that the update does not make");
        var stored = _memory is null ? [] : await _memory.Last;
        IsFromEarlierRelease = stored is [not null, _, not CurrentLayout];
        var component = path ?? name;
        var values = await _values;
        new ArgumentNames(component, _args).ThrowIfErrors(values.Select(ErrorOf).OfType<SettingError>());
        var unknown = values.Where(value => value.IsPlaceholder).Select(value => value.Reference.Path).ToList();
        var previous = unknown.Count > 0 && stored is [var plain, var secret, _]
            ? Parse(plain, isSecret: false).Concat(Parse(secret, isSecret: true)).ToDictionary(entry => entry.Path, StringComparer.Ordinal)
            : [];
        var resolved = new ResolvedReferences(
        [
            .. values.Select(value => value.IsPlaceholder && previous.TryGetValue(value.Reference.Path, out var last)
                ? value with { Json = last.Json, IsSecret = value.IsSecret || last.IsSecret, IsPlaceholder = false }
                : value),
        ]);
        SecretTexts.Add(resolved.Values.SelectMany(value => value.SecretTexts));

        if (unknown.Where(previous.ContainsKey).ToList() is [_, ..] assumed)
            Log.Warn($"{component}: this preview does not know {string.Join(", ", assumed)} yet, and assumes no change. The update checks and applies the real value [reference-assumed]");
        if (unknown.Except(previous.Keys, StringComparer.Ordinal).ToList() is [_, ..] postponed)
            Log.Info($"{component}: this preview does not know {string.Join(", ", postponed)} yet. The update runs the remaining checks before it changes the deployment [reference-unknown]");
        return _resolved = resolved;
    }

    /// <summary>Stores the values for the next preview. Call it once the guards have passed.</summary>
    public void Remember()
    {
        // The plain values are stored too, for the preview that turns one into an output.
        var plain = from reference in _all
                    where reference is { Input: null, Plain: string }
                    select new ReferenceValue(reference, JsonSerializer.Serialize(reference.Plain));
        string Write(bool secrets) => JsonSerializer.Serialize(plain.Concat(_resolved.Values)
            .Where(value => (value.IsSecret || value.Reference.Setting.IsSecret) == secrets)
            .ToImmutableSortedDictionary(value => value.Reference.Path, value => JsonElement.Parse(value.Json), StringComparer.Ordinal));
        _memory?.Save(Write(secrets: false), Output.CreateSecret(Write(secrets: true)), IsFromEarlierRelease ? "1" : CurrentLayout);
    }

    private static IEnumerable<(string Path, string Json, bool IsSecret)> Parse(string? stored, bool isSecret) =>
        JsonElement.Parse(stored ?? "{}").EnumerateObject().Select(entry => (entry.Name, entry.Value.GetRawText(), isSecret));

    private static async Task<ReferenceValue> ReadAsync(Reference reference)
    {
        var output = reference.ReadInput();
        var isKnown = await OutputUtilities.GetIsKnownAsync(output);
        return new(reference, isKnown ? await OutputUtilities.GetValueAsync(output) : reference.PlaceholderJson)
        {
            IsPlaceholder = !isKnown,
            IsSecret = await Output.IsSecretAsync(output),
            Dependencies = await OutputUtilities.GetDependenciesAsync(output),
        };
    }

    private static bool HasNull(ReferenceValue value) => Reference.TextsIn(value.Json).Any(text => text is null);

    // Whether a reference is set decides which resources exist, so an output cannot unset it.
    private SettingError? ErrorOf(ReferenceValue value)
    {
        var path = value.Reference.Path;
        if (HasNull(value))
            return new(path, Found: null, "the output is null; pass an output that has a value, or remove it") { Code = "null-argument" };
        return value.IsPlaceholder && _engine.IsUpdate
            ? new(path, Found: null, "the output is unknown, because its resource was not created; fix that resource, or add it to `--target`") { Code = "reference-unknown" }
            : null;
    }
}
