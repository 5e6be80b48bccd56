using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Topology;

namespace RedisInfra.NodeScripts.Tests.Support;

/// <summary>Writes a minimal version of the files that a platform renders for nodes and deployments.</summary>
internal static class HomeWriter
{
    private static readonly string s_acl = $"""
        user default reset on #{Hash("default-password")} ~* &* +@all -@dangerous +info +role +client +cluster
        user operator reset on #{Hash("operator-password")} ~* &* +@all
        user replication reset on #{Hash("replication-password")} &* +psync +replconf +ping +info +publish +subscribe +role +replicaof +slaveof +config|rewrite +client +multi +exec +script|kill +auth +hello

        """;

    private static readonly string s_sentinelAcl = $"""
        user default reset on #{Hash("default-password")} &* +@all
        user operator reset on #{Hash("operator-password")} &* +@all
        user replication reset on #{Hash("replication-password")} &* +ping +sentinel +publish +subscribe +client +auth +hello

        """;

    private const string SentinelOptions = """
        sentinel down-after-milliseconds mymaster 2000
        sentinel failover-timeout mymaster 10000
        sentinel parallel-syncs mymaster 1

        """;

    public static void WriteNode(Node node, string failover, Lab lab)
    {
        Write(node, "conf/node.env", Facts(node, "data", failover, lab));
        Write(node, "conf/redis.conf", RedisConf(node, failover, lab));
        WriteSecrets(lab, node.Home, s_acl);
    }

    public static void WriteSentinel(Node node, Lab lab)
    {
        Write(node, "conf/node.env", Facts(node, "sentinel", "sentinel", lab));
        Write(node, "conf/sentinel.conf", string.Create(CultureInfo.InvariantCulture, $"""
            bind 127.0.0.1
            port {node.Port}
            {SentinelOptions}
            """));
        WriteSecrets(lab, node.Home, s_sentinelAcl);
    }

    public static void WriteDeployment(Lab lab, string failover)
    {
        var shards = failover is "cluster" ? string.Join(' ', lab.Nodes.Select((_, i) => i / 2)) : "";
        Directory.CreateDirectory(Path.Combine(lab.DeploymentHome, "conf"));
        File.WriteAllText(Path.Combine(lab.DeploymentHome, "conf/deployment.env"), $"""
            DEPLOYMENT='lab'
            FAILOVER='{failover}'
            NODES='{Addresses(lab.Nodes)}'
            NODE_SHARDS='{shards}'
            SENTINELS='{Addresses(lab.Sentinels)}'
            MASTER_NAME='mymaster'
            QUORUM='2'
            HANDOVER_SECONDS='10'
            KEEPS='{lab.PersistenceMode}'
            FORM_SECONDS='{Lab.FormSeconds}'
            AUTH='{(lab.Auth ? "yes" : "no")}'

            """ + (failover is "sentinel" ? PrimaryServiceOf(lab) : ""));
        File.WriteAllText(Path.Combine(lab.DeploymentHome, "conf", ScriptPacker.Reconciler), ScriptPacker.MountedReconciler);
        WriteSecrets(lab, lab.DeploymentHome, acl: null);
        File.WriteAllText(Path.Combine(lab.DeploymentHome, "conf/redis.conf"), LiveDirectives(failover, lab));
        File.WriteAllText(Path.Combine(lab.DeploymentHome, "conf/sentinel.conf"), SentinelOptions);
        if (!lab.Auth)
            return;
        File.WriteAllText(Path.Combine(lab.DeploymentHome, "secrets/data.acl"), s_acl);
        File.WriteAllText(Path.Combine(lab.DeploymentHome, "secrets/sentinel.acl"), s_sentinelAcl);
    }

    public static void Write(Node node, string file, string text)
    {
        var path = Path.Combine(node.Home, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    private static string Facts(Node node, string kind, string failover, Lab lab) => string.Create(CultureInfo.InvariantCulture, $"""
        NODE_NAME='{node.Name}'
        NODE_KIND='{kind}'
        FAILOVER='{failover}'
        HOST='127.0.0.1'
        PORT='{node.Port}'
        FIRST='{lab.First.Address}'
        PEERS='{Addresses(lab.Nodes)}'
        SENTINELS='{Addresses(lab.Sentinels.Where(other => other != node))}'
        MASTER_NAME='mymaster'
        QUORUM='2'
        HANDOVER_SECONDS='10'
        LEAST_REPLICAS='{(WantsReplicas(failover, lab) ? 1 : 0)}'
        KEEPS='{lab.PersistenceMode}'
        AUTH='{(lab.Auth ? "yes" : "no")}'

        """) + (lab.FastFailover ? "" : "FAST_FAILOVER='no'\n") + PrimaryServiceOf(lab);

    // Nothing listens there.
    private static string PrimaryServiceOf(Lab lab) => lab.FailsBack ? "" : "PRIMARY_SERVICE='127.0.0.1:1'\n";

    private static string RedisConf(Node node, string failover, Lab lab) => string.Create(CultureInfo.InvariantCulture, $"""
        bind 127.0.0.1
        port {node.Port}
        protected-mode yes
        repl-diskless-sync-delay 0
        replica-announce-ip 127.0.0.1
        replica-announce-port {node.Port}

        """) + LiveDirectives(failover, lab) + (failover is "cluster"
            ? string.Create(CultureInfo.InvariantCulture, $"cluster-enabled yes\ncluster-port {node.BusPort}\ncluster-config-file nodes.conf\ncluster-node-timeout {lab.NodeTimeoutMilliseconds}\ncluster-allow-replica-migration no\n")
            : "");

    /// <summary>Returns the directives that all data nodes can apply without a restart.</summary>
    private static string LiveDirectives(string failover, Lab lab) => $"""
        appendonly {(lab.PersistenceMode is "aof" or "both" ? "yes" : "no")}
        save {(lab.PersistenceMode is "rdb" or "both" ? "3600 1" : "\"\"")}
        maxmemory 104857600
        maxmemory-policy noeviction
        client-output-buffer-limit normal 0 0 0 slave 67108864 33554432 60 pubsub 33554432 8388608 60

        """ + (WantsReplicas(failover, lab) ? "min-replicas-to-write 1\nmin-replicas-max-lag 10\n" : "");

    private static bool WantsReplicas(string failover, Lab lab) => failover is "manual" or "sentinel" && lab.Nodes.Count > 2;

    private static void WriteSecrets(Lab lab, string home, string? acl)
    {
        if (!lab.Auth)
            return;
        var secrets = Path.Combine(home, "secrets");
        Directory.CreateDirectory(secrets);
        File.WriteAllText(Path.Combine(secrets, "operator"), "operator-password\n");
        File.WriteAllText(Path.Combine(secrets, "replication"), "replication-password\n");
        if (acl is not null)
            File.WriteAllText(Path.Combine(secrets, "users.acl"), acl);
    }

    private static string Addresses(IEnumerable<Node> nodes) => string.Join(' ', nodes.Select(node => node.Address));

    /// <summary>Returns a password's hash as ACL rules contain it.</summary>
    public static string Hash(string password) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(password)));
}
