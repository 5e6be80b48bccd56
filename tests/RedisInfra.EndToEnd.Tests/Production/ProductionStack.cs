using System.Text.Json;
using System.Text.Json.Nodes;
using YamlDotNet.Serialization;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>One deployment of Pulumi.prod.yaml, with its Redis settings, on the platform <c>local</c>.</summary>
internal sealed class ProductionStack
{
    private readonly string _deployment;
    private readonly JsonObject _settings;

    public ProductionStack(string deployment)
    {
        var text = Repository.Read("Pulumi.prod.yaml");
        var reader = new DeserializerBuilder().WithAttemptingUnquotedStringTypeDeserialization().Build();
        var config = JsonSerializer.SerializeToNode(reader.Deserialize<object>(text))!["config"]!;

        _deployment = deployment;
        _settings = config["redisinfra:defaults"]!.AsObject();
        _settings["topology"] = config["redisinfra:deployments"]![deployment]!["topology"]!.DeepClone();
        _settings["platform"] = new JsonObject { ["kind"] = "local" };
        _settings["backup"] = new JsonObject { ["to"] = new JsonObject { ["directory"] = "backups" } };
        _settings["memory"]!["limit"] = ProductionScale.MemoryLimit;
        if (!ProductionScale.IsScaledDown)
            return;
        Topology[ReplicasSetting] = 1;
        _settings["platform"]!["server"] = SlowServer.Path;
    }

    public bool IsCluster => (string?)Topology["kind"] == "cluster";

    public string Yaml => $"""
        config:
          redisinfra:deployments:
            {_deployment}: {_settings.ToJsonString()}
          {Verification}

        """;

    // Other tests share the machine with the scaled-down run, so only the full-size run is held to the default write gap.
    private static string Verification =>
        ProductionScale.IsScaledDown ? "redisinfra:verification: { budgets: { graceful: { writeGap: 15s } } }" : "";

    private JsonNode Topology => _settings["topology"]!;

    private string ReplicasSetting => IsCluster ? "replicasPerShard" : "replicas";

    public void ChangeStartupDirective() => _settings["redis"] = new JsonObject { ["tcp-backlog"] = 512 };

    public void EnableFastFailover() => _settings["failover"] = new JsonObject { ["fast"] = true };

    public void AddReplica() => Increase(ReplicasSetting);

    public void AddShard() => Increase("shards");

    private void Increase(string setting) => Topology[setting] = (int)Topology[setting]! + 1;
}
