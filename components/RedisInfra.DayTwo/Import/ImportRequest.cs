using System.Text.Json;
using System.Text.Json.Serialization;
using RedisInfra.Backups;

namespace RedisInfra.DayTwo;

/// <summary>The options of <c>import</c> and <c>compare</c>. With <c>--in-cluster</c>, the pod gets them as JSON in a Secret.</summary>
internal sealed record ImportRequest
{
    // An image from another release must refuse an option that it would ignore.
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>Null for an import from a file.</summary>
    public ImportSource? Source { get; init; }

    public bool Overwrite { get; init; }

    public bool Convert { get; init; }

    public bool Compare { get; init; }

    public bool LargeKeys { get; init; }

    public DataParts LeavesOut { get; init; }

    public bool CutsOver { get; init; }

    /// <summary>Whether a comparison checks the source's clients instead of the keys.</summary>
    public bool Clients { get; init; }

    /// <summary>What to print after the first copy, or null if the import ends there.</summary>
    public string? NextStep { get; init; }

    /// <exception cref="JsonException">The text has an option that this release does not know.</exception>
    public static ImportRequest FromJson(string json) => JsonSerializer.Deserialize<ImportRequest>(json, s_json)!;

    /// <summary>Contains the source's passwords.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, s_json);

    /// <summary>Returns a text without secrets, which is the same for all commands that may attach to one import.</summary>
    public string Identify()
    {
        var source = new ImportSource { Address = Source!.Address, PrimaryName = Source.PrimaryName, Database = Source.Database };
        var follows = NextStep is not null;
        return (this with { Source = source, Overwrite = false, NextStep = follows ? "follow" : null }).ToJson();
    }
}
