using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// What a team's program must know about a deployment. It has no secret. Other releases read it, so add only optional fields.
/// </summary>
internal sealed record TeamAccess
{
    /// <summary>The stack output that has the JSON of each deployment with teams.</summary>
    public const string OutputName = "teamAccess";

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public required string Deployment { get; init; }

    public required ImmutableSortedDictionary<string, TeamSettings> Teams { get; init; }

    public required ClientTarget Target { get; init; }

    public ClientTarget? ExternalTarget { get; init; }

    /// <inheritdoc cref="ClientView.ListsNodes"/>
    public bool ListsNodes { get; init; }

    /// <inheritdoc cref="Redis.CertificateAuthority"/>
    public string? Authority { get; init; }

    /// <inheritdoc cref="ClientView.ExternalAuthority"/>
    public string? ExternalAuthority { get; init; }

    /// <param name="authority">The PEM certificate of the nodes' CA, if the program knows it.</param>
    public static TeamAccess Of(RedisPlan plan, RedisSettings settings, string? authority)
    {
        var target = ClientTarget.Of(plan, settings.Tls.IsAnnounced);
        return new()
        {
            Deployment = plan.Deployment,
            Teams = settings.Auth.Teams,
            Target = target,
            ListsNodes = plan is { SentinelMaster: null, Shape.ReplicasPerPrimary: > 0 },
            Authority = authority,
            ExternalTarget = plan.External is { } external ? target.Through(external) : null,
            ExternalAuthority = plan.External is { HasOwnCertificate: false } ? authority : null,
        };
    }

    /// <summary>Returns null if the text is something else.</summary>
    public static TeamAccess? FromJson(string? json)
    {
        try
        {
            return JsonSerializer.Deserialize<TeamAccess>(json ?? "", s_json);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public string ToJson() => JsonSerializer.Serialize(this, s_json);
}
