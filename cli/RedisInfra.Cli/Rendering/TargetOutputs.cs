using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Rendering;

/// <summary>The part of the <c>deployments</c> output that can be derived from the <c>targets</c> output.</summary>
internal static class TargetOutputs
{
    public static StackOutputs Of(IReadOnlyCollection<RunningDeployment> deployments) => new(Of(deployments, secret => secret), Of(deployments, _ => OutputTree.Mask));

    private static JsonObject Of(IEnumerable<RunningDeployment> deployments, Func<string, string> show)
    {
        JsonNode? Secret(string? value) => value is null ? null : show(value);

        return Map(("deployments", Map(deployments.Select(d => (d.Name, (JsonNode?)Map(
            ("topology", d.Topology),
            ("platform", d.Platform),
            ("connectionString", Secret(d.ConnectionString)),
            ("nodes", new JsonArray([.. d.Nodes.Select(n => Map(("name", n.Name), ("role", WireName.Of(n.Role)), ("address", n.Address.ToString())))])),
            ("sentinelMaster", d.SentinelMaster),
            ("exporter", d.Exporter),
            ("password", Secret(d.Password)),
            ("certificateAuthority", d.Certificates?.Authority),
            ("users", d.Users is null ? null : Map(d.Users.Select(u => (u.Key, (JsonNode?)Map(("password", Secret(u.Value.Password)))))))))))));
    }

    private static JsonObject Map(params IEnumerable<(string Name, JsonNode? Value)> entries) =>
        new(entries.Where(e => e.Value is not null).Select(e => KeyValuePair.Create(e.Name, e.Value)));
}
