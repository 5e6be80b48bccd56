using System.Text.Json.Nodes;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Commands;

/// <summary>Compares the stack output <c>settings</c> with the stack file.</summary>
internal static class DeployedSettings
{
    public static bool Match(JsonObject deployed, StackConfig config) => JsonNode.DeepEquals(
        deployed,
        new JsonObject(config.Deployments.Select(d => KeyValuePair.Create(
            d.Name, (JsonNode?)new JsonObject(d.Written.Select(s => KeyValuePair.Create(s.Key, (JsonNode?)JsonValue.Create(s.Value.Value))))))));
}
