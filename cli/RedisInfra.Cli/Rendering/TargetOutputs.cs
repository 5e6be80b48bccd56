using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Rendering;

/// <summary>The part of the <c>deployments</c> output that can be derived from the <c>targets</c> output.</summary>
internal static class TargetOutputs
{
    public static StackOutputs Of(IReadOnlyCollection<RunningDeployment> deployments) =>
        new(Plain: Of(deployments, secret => secret), Masked: Of(deployments, _ => OutputTree.Mask));

    /// <param name="show">Returns the text that stands for a secret.</param>
    private static JsonObject Of(IEnumerable<RunningDeployment> deployments, Func<string, string> show)
    {
        var byName = new JsonObject();
        foreach (var deployment in deployments)
            byName[deployment.Name] = OutputsOf(deployment, show);
        return new JsonObject { ["deployments"] = byName };
    }

    private static JsonObject OutputsOf(RunningDeployment deployment, Func<string, string> show)
    {
        JsonNode? Secret(string? value) => value is null ? null : show(value);

        var nodes = deployment.Nodes.Select(node => Map(("name", node.Name), ("role", WireName.Of(node.Role)), ("address", node.Address.ToString())));
        JsonObject? users = null;
        if (deployment.Users is not null)
        {
            users = [];
            foreach (var (name, user) in deployment.Users)
                users[name] = Map(("password", Secret(user.Password)));
        }

        var external = deployment.External is { } access
            ? Map(("connectionString", Secret(deployment.ConnectionStringAt(access.Of))))
            : null;
        return Map(
            ("topology", deployment.Topology),
            ("platform", deployment.Platform),
            ("connectionString", Secret(deployment.ConnectionString)),
            ("nodes", new JsonArray([.. nodes])),
            ("sentinelMaster", deployment.SentinelMaster),
            ("exporter", deployment.Exporter),
            ("password", Secret(deployment.Password)),
            ("certificateAuthority", deployment.Certificates?.Authority),
            (ExternalOutputs.Key, external),
            ("users", users));
    }

    /// <summary>Builds an object from the entries that have a value.</summary>
    private static JsonObject Map(params IEnumerable<(string Name, JsonNode? Value)> entries) =>
        new(entries.Where(e => e.Value is not null).Select(e => KeyValuePair.Create(e.Name, e.Value)));
}
