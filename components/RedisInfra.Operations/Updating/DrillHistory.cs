using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>
/// The drills that have run since a deployment last changed, and those that are still owed. Each engine keeps it in its
/// own state.
/// </summary>
/// <param name="Revision">Identifies what was drilled. Another revision owes all drills.</param>
internal sealed record DrillHistory(string Revision)
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Whether all drills and workloads are owed, because no verification with them has passed.</summary>
    public bool OwesAll { get; init; }

    /// <summary>Whether the user skipped them, so that the next update can be expected to run them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WasSkipped { get; init; }

    /// <summary>The drills that could not run, for example for lack of a permission.</summary>
    public ImmutableArray<DrillKind> Postponed { get; init; } = [];

    /// <summary>One line for each drill and workload that ran, for Pulumi's outputs.</summary>
    public ImmutableArray<string> Results { get; init; } = [];

    /// <exception cref="JsonException">The text is not a history.</exception>
    public static DrillHistory? FromJson(string json) => JsonSerializer.Deserialize<DrillHistory>(json, s_json);

    public string ToJson() => JsonSerializer.Serialize(this, s_json);
}
