using System.Text.Json.Nodes;
using RedisInfra.Stacks;

namespace RedisInfra.Engine;

/// <summary>Compares the stack output <c>settings</c> with the stack file.</summary>
internal static class DeployedSettings
{
    public static bool Match(JsonObject deployed, StackConfig config)
    {
        var configured = new JsonObject();
        foreach (var deployment in config.Deployments)
        {
            var settings = new JsonObject();
            foreach (var (path, setting) in deployment.Written)
                settings[path] = setting.Value;
            configured[deployment.Name] = settings;
        }

        return JsonNode.DeepEquals(deployed, configured);
    }
}
