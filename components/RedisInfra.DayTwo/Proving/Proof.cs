using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>A signed verification report, with the stack, commit and settings that were verified.</summary>
internal sealed record Proof
{
    private const int CurrentSchema = 1;

    private static readonly ImmutableArray<string> s_failovers = [.. DrillDefinition.All.Where(drill => drill.FailsOver).Select(drill => drill.Name)];

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web);

    public int Schema { get; init; } = CurrentSchema;

    public required string Stack { get; init; }

    public required string Commit { get; init; }

    /// <summary>The version of the CLI that ran the verification.</summary>
    public required string Version { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The stack file's settings, by deployment and path. Secrets are replaced by keyed hashes.</summary>
    public required ImmutableSortedDictionary<string, ImmutableSortedDictionary<string, string>> Settings { get; init; }

    /// <summary>The report, as <c>verify --json</c> writes it.</summary>
    public required JsonNode Report { get; init; }

    public bool Passed => (bool?)Report["passed"] ?? false;

    /// <summary>Whether the report covers the deployment.</summary>
    public bool HasVerified(string deployment) => Report["deployments"]?[deployment] is not null;

    /// <summary>Returns the oldest version of Redis that the deployment's nodes reported, or null if none did.</summary>
    public Version? RedisVersionOf(string deployment) =>
        (Report["deployments"]?[deployment]?["facts"]?["servers"] as JsonArray ?? [])
            .Select(server => ((string?)server)?.Split(' ') is ["Redis", var number] && System.Version.TryParse(number, out var version) ? version : null)
            .Min();

    /// <summary>Whether a failover drill passed for the deployment.</summary>
    /// <param name="byService">Whether a managed service does the failover. It may offer no way to trigger one, so drills that were not applicable are enough.</param>
    public bool HasFailedOver(string deployment, bool byService)
    {
        var drills = Report["deployments"]?[deployment]?["drills"] as JsonArray ?? [];
        var statuses = drills.Where(drill => s_failovers.Contains((string?)drill!["name"] ?? "", StringComparer.Ordinal))
            .Select(drill => (string?)drill!["status"])
            .ToList();
        if (statuses.Contains("passed"))
            return true;
        return byService && statuses.Count > 0 && statuses.TrueForAll(status => status == "notApplicable");
    }

    /// <summary>Returns the signed file's text, which <see cref="Read"/> accepts with the same key.</summary>
    public string Sign(ProofKey key)
    {
        var proof = JsonSerializer.SerializeToNode(this, s_json)!;
        var signature = Convert.ToHexStringLower(key.Sign(proof.ToJsonString()));
        return new JsonObject { ["proof"] = proof, ["signature"] = signature }.ToJsonString() + "\n";
    }

    /// <exception cref="CommandException">The file is not a proof, or was not signed with this key.</exception>
    public static Proof Read(string path, ProofKey key)
    {
        try
        {
            var file = JsonNode.Parse(SmallFile.ReadText(path, SmallFile.MaxDocumentBytes));
            var signature = Convert.FromHexString((string?)file?["signature"] ?? "");
            if (file?["proof"] is not { } proof || !CryptographicOperations.FixedTimeEquals(signature, key.Sign(proof.ToJsonString())))
                throw CommandException.Usage("proof-signature", $"--proof {path}: the proof was changed after it was signed, or was signed with a different {ProofKey.Variable}");
            return (int?)proof["schema"] == CurrentSchema
                ? proof.Deserialize<Proof>(s_json)!
                : throw CommandException.Usage("proof-version", $"--proof {path}: the proof was written by a different version of redisinfra: verify the stack again for a new proof");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException or FormatException or InvalidOperationException)
        {
            throw CommandException.Usage("proof-unreadable", $"--proof {path}: not a proof file written by `redisinfra up --proof` or `verify --proof` ({e.Message.ReplaceLineEndings(" ")})");
        }
    }
}
