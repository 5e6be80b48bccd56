namespace RedisInfra.Cli.Tests.Contract;

/// <summary>
/// The configurations behind the snapshots: every topology on every platform, once with defaults and once with the features that add resources.
/// They stand for users' stack files, so add new configurations instead of editing these.
/// </summary>
internal static class ContractStacks
{
    private const string Groups = "/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups";

    private const string NodeTopologies = """
        "deployments": {
          "standalone": { "topology": { "kind": "standalone" } }, "replication": { "topology": { "kind": "replication" } },
          "sentinel": { "topology": { "kind": "sentinel" } }, "cluster": { "topology": { "kind": "cluster" } } }
        """;

    private const string NodeFeatures = """
        "tls": { "enabled": true, "clientCertificates": "required" }, "auth": { "users": { "shop": { "keys": ["shop:*"] } } }
        """;

    private const string Azure = $$"""
        "location": "westeurope", "network": { "subnet": "{{Groups}}/net/providers/Microsoft.Network/virtualNetworks/hub/subnets/redis" }
        """;

    private const string AzureFeatures = $$"""
        "lock": true, "diagnostics": { "workspace": "{{Groups}}/logs/providers/Microsoft.OperationalInsights/workspaces/logs" },
        "actionGroups": ["{{Groups}}/logs/providers/Microsoft.Insights/actionGroups/oncall"],
        "access": { "entra": [{ "name": "reader", "objectId": "6f9619ff-8b86-d011-b42d-00c04fc964ff" }] }
        """;

    /// <summary>The configurations of each snapshot.</summary>
    public static IReadOnlyDictionary<string, string[]> All { get; } = new Dictionary<string, string[]>
    {
        ["local"] = Of(NodeTopologies, """ "platform": { "kind": "local" } """),
        ["local-features"] = Of(NodeTopologies, $$""" "platform": { "kind": "local" }, {{NodeFeatures}}, "monitoring": { "enabled": true, "prometheus": { "enabled": true } } """),
        ["docker"] = Of(NodeTopologies, """ "platform": { "kind": "docker" } """),
        ["docker-features"] = Of(NodeTopologies, $$""" "platform": { "kind": "docker" }, {{NodeFeatures}}, "monitoring": { "enabled": true, "prometheus": { "enabled": true } } """),
        ["docker-published"] = Of(NodeTopologies, """ "platform": { "kind": "docker", "hostPorts": true, "hostAddress": "192.0.2.1" }, "monitoring": { "enabled": true } """),
        ["docker-loopback"] = Of(NodeTopologies, """ "platform": { "kind": "docker", "loopback": true }, "monitoring": { "enabled": true } """),
        ["docker-ui"] = Of(""" "deployments": { "standalone": { "topology": { "kind": "standalone" } } } """, """
            "platform": { "kind": "docker", "host": "ssh://redis.example.com" }, "monitoring": { "ui": { "enabled": true } }
            """),
        ["kubernetes"] = OnKubernetes($$""" {{NodeTopologies}}, "cluster": { "context": "test" } """, """ "platform": { "kind": "kubernetes" } """),
        ["kubernetes-features"] = OnKubernetes($$""" {{NodeTopologies}}, "cluster": { "context": "test" }, "verification": { "drills": ["graceful"], "probe": "http://shop.example.com" } """, $$"""
            "platform": { "kind": "kubernetes", "scrape": "podMonitor", "verificationImage": "registry.example.com/verifier:1.0.0", "drillPods": true },
            {{NodeFeatures}}, "monitoring": { "enabled": true }, "backup": { "schedule": "0 3 * * *", "continuous": true, "to": { "pvc": "backups" } }
            """),
        ["kubernetes-teams"] = OnKubernetes(""" "cluster": { "context": "test" }, "deployments": { "sentinel": { "topology": { "kind": "sentinel" } } } """, """
            "platform": { "kind": "kubernetes" }, "auth": { "teams": { "orders": { "keys": ["orders:*"] } } }
            """),
        ["kubernetes-applications"] = Of(""" "cluster": { "context": "test" }, "deployments": { "standalone": { "topology": { "kind": "standalone" } } } """, """
            "platform": { "kind": "kubernetes" }, "auth": { "users": { "shop": { "keys": ["shop:*"], "namespaces": ["web"] } } }
            """),
        ["kubernetes-outside"] = OnKubernetes($$""" {{NodeTopologies}}, "cluster": { "context": "test" } """, """
            "platform": { "kind": "kubernetes", "scrape": "serviceMonitor", "service": { "type": "loadBalancer" } }, "networking": { "allow": ["10.0.0.0/8"] },
            "tls": { "enabled": true, "issuer": "certManager", "source": "issuer" }, "monitoring": { "enabled": true }
            """),
        ["kubernetes-gateway"] = Of("""
            "cluster": { "context": "test" }, "deployments": {
              "sentinel": { "topology": { "kind": "sentinel" }, "platform": { "primaryService": { "enabled": true, "everyNode": true }, "service": { "type": "loadBalancer" } } },
              "cluster": { "topology": { "kind": "cluster" } } }
            """, $$"""
            "platform": { "kind": "kubernetes", "service": { "type": "nodePort", "domain": "redis.example.com" } },
            "networking": { "allow": ["10.0.0.0/8"] }, {{NodeFeatures}}
            """),
        ["azure-aks"] = Of($$"""
            "deployments": { "standalone": { "topology": { "kind": "standalone" } } },
            "cluster": { "aks": { "name": "nodes", "location": "westeurope", "workspace": "{{Groups}}/logs/providers/Microsoft.OperationalInsights/workspaces/logs" } }
            """, """ "platform": { "kind": "kubernetes" } """),
        ["azure-aks-features"] = Of("""
            "deployments": { "standalone": { "topology": { "kind": "standalone" } } },
            "cluster": { "aks": { "name": "nodes", "location": "westeurope", "user": { "name": "redis2" }, "retiring": { "name": "redis" }, "prometheus": { "enabled": true } } }
            """, """ "platform": { "kind": "kubernetes", "scrape": "azurePodMonitor" }, "monitoring": { "enabled": true } """),
        ["aks-backups"] = Of("""
            "deployments": { "standalone": { "topology": { "kind": "standalone" } } },
            "cluster": { "aks": { "location": "westeurope", "backups": { "enabled": true, "readers": ["6f9619ff-8b86-d011-b42d-00c04fc964ff"] } } }
            """, """ "platform": { "kind": "kubernetes" } """),
        ["azure-key-vault"] = OnAzure($$"""
            "platform": { "kind": "azure-managed-redis", {{Azure}}, "access": { "keyVault": { "name": "vault", "resourceGroup": "secrets" } } }, "persistence": { "mode": "none" }
            """),
        ["azure-managed-redis"] = OnAzure($$""" "platform": { "kind": "azure-managed-redis", {{Azure}} }, "persistence": { "mode": "none" } """),
        ["azure-managed-redis-features"] = OnAzure($$"""
            "platform": { "kind": "azure-managed-redis", {{Azure}}, {{AzureFeatures}} }, "persistence": { "mode": "none" }, "monitoring": { "enabled": true }
            """),
        ["azure-cache"] = OnAzure($$""" "platform": { "kind": "azure-cache", "acknowledgeRetirement": true, {{Azure}} }, "persistence": { "mode": "none" } """),
        ["azure-cache-features"] = OnAzure($$"""
            "platform": { "kind": "azure-cache", "acknowledgeRetirement": true, {{Azure}}, {{AzureFeatures}}, "maintenance": [{ "day": "sunday", "startHour": 3 }] },
            "persistence": { "mode": "none" }, "monitoring": { "enabled": true }
            """),
    };

    private static string[] Of(string stack, string defaults) => [$$"""{ {{stack}}, "defaults": { {{defaults}} } }"""];

    /// <summary>A new deployment has the primary Service, and one that runs without it keeps its addresses.</summary>
    private static string[] OnKubernetes(string stack, string defaults) =>
    [
        .. Of(stack, defaults),
        .. Of(stack, defaults.Replace("\"platform\": {", "\"platform\": { \"primaryService\": { \"enabled\": false },", StringComparison.Ordinal)),
    ];

    /// <summary>One stack for each topology, because the deployments of a stack cannot each create the same private DNS zone.</summary>
    private static string[] OnAzure(string defaults) =>
    [
        .. Of(""" "deployments": { "standalone": { "topology": { "kind": "standalone" } } } """, defaults),
        .. Of(""" "deployments": { "replication": { "topology": { "kind": "replication", "replicas": 1 } } } """, defaults),
        .. Of(""" "deployments": { "cluster": { "topology": { "kind": "cluster" } } } """, defaults),
    ];
}
