using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Keeps the values of a component's references in Pulumi's state, for a preview that does not know one of them.</summary>
internal sealed class ReferenceMemory(string component, Resource? parent) : StoredOutputs("redisinfra:index:References", $"{component}-references", parent)
{
    private const string PlainKey = "values";
    private const string SecretKey = "secrets";

    /// <summary>Returns the values of the last update by path.</summary>
    public async Task<ImmutableDictionary<string, (string Json, bool IsSecret)>> ReadAsync()
    {
        var stored = await ReadStoredAsync("cannot read the references of the last update, so this preview may show replacements that the update does not make");
        IEnumerable<KeyValuePair<string, (string, bool)>> Read(string key) =>
            from entry in JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(stored?.GetValueOrDefault(key) as string ?? "{}")!
            select KeyValuePair.Create(entry.Key, (entry.Value.GetRawText(), key == SecretKey));
        return Read(PlainKey).Concat(Read(SecretKey)).ToImmutableDictionary(StringComparer.Ordinal);
    }

    public void Save(IReadOnlyCollection<ReferenceValue> values)
    {
        string Write(bool secrets) => JsonSerializer.Serialize(values
            .Where(value => (value.IsSecret || value.Reference.Setting.IsSecret) == secrets)
            .ToImmutableSortedDictionary(value => value.Reference.Path, value => JsonElement.Parse(value.Json), StringComparer.Ordinal));
        RegisterOutputs(new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            [PlainKey] = Write(secrets: false),
            [SecretKey] = Output.CreateSecret(Write(secrets: true)),
        });
    }
}
