using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The configuration and secret files of a deployment's nodes, as read back from the platform.</summary>
/// <param name="texts">By path, such as <c>cache-node-0/conf/node.env</c> or <c>form/secrets/operator</c>.</param>
internal sealed class DeployedFiles(IReadOnlyDictionary<string, string> texts)
{
    public const string External = $"form/conf/{ExternalAccess.FileName}";

    /// <summary>On Kubernetes, the users' rules. Their hashes are in a Secret.</summary>
    public const string UserRules = "form/conf/users";

    private const string Acl = "data.acl";
    private const string NodeFacts = "conf/node.env";
    private const string DeploymentFacts = "conf/deployment.env";

    public static DeployedFiles None { get; } = new(new Dictionary<string, string>(StringComparer.Ordinal));

    /// <summary>The files that are needed, relative to a node's directory or to the directory <c>form</c>.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        NodeFacts,
        DeploymentFacts,
        "secrets/operator",
        $"secrets/{Acl}",
        "secrets/ca.crt",
        "secrets/tls.crt",
        "secrets/tls.key",
    ];

    public string? OperatorPassword => Secret("operator")?.Trim();

    /// <summary>The data nodes' users, for <see cref="DeployedUser.ParseAll"/>. Null with auth off, and if they cannot be read.</summary>
    public string? Users
    {
        get
        {
            // The ACL file stays when auth is turned off.
            if (Facts($"form/{DeploymentFacts}").GetValueOrDefault("AUTH") != "yes")
                return null;
            if (Secret(Acl) is { } acl)
                return $"\n{acl}".Replace("\nuser ", "\n", StringComparison.Ordinal);
            return Secret(SecretLayout.AcceptedKey) is { } hashes ? $"{hashes}\n{texts.GetValueOrDefault(UserRules)}" : null;
        }
    }

    public RunningCertificates? ClientCertificates
    {
        get
        {
            if (Secret("ca.crt") is not { } authority || Secret("tls.crt") is not { } certificate || Secret("tls.key") is not { } key)
                return null;
            return new() { Authority = authority, Certificate = certificate, Key = key };
        }
    }

    /// <summary>Returns the files of a deployment of which only the Secret with the accepted hashes is known.</summary>
    public static DeployedFiles OfAccepted(string accepted) => new(new Dictionary<string, string>(StringComparer.Ordinal)
    {
        [$"form/{DeploymentFacts}"] = "AUTH='yes'",
        [$"form/secrets/{SecretLayout.AcceptedKey}"] = accepted,
    });

    /// <summary>Returns an application's password as the pods read it. Null outside Kubernetes, and if it cannot be read.</summary>
    public string? MountedPasswordOf(string user) =>
        Secret(SecretLayout.MountedNameOf(user))?.TrimEnd('\n') is { Length: > 0 } password ? password : null;

    /// <summary>Returns null unless the node has a certificate file of its own.</summary>
    public string? CertificateOf(string node) => texts.GetValueOrDefault($"{node}/secrets/tls.crt");

    /// <summary>Reconstructs the settings of a deployment that has no record. Returns null if it was never bootstrapped. Rotation counters stay unknown.</summary>
    public DeploymentSpec? ToSpec(string name, string platform)
    {
        var facts = Facts($"form/{DeploymentFacts}");
        if (!facts.TryGetValue("FAILOVER", out var mode) || !Enum.TryParse<FailoverMode>(mode, ignoreCase: true, out var failover))
            return null;
        var addresses = Words(facts, "NODES");
        var shards = Words(facts, "NODE_SHARDS");
        var sentinels = Words(facts, "SENTINELS");
        var nodes = new List<NodeSpec>();
        foreach (var (index, address) in addresses.Concat(sentinels).Index())
        {
            var node = FindNodeFacts(address, mode);
            if (node?.GetValueOrDefault("NODE_NAME") is not { } nodeName || Number(node["PORT"]) is not { } port)
                continue;
            if (index >= addresses.Length)
            {
                nodes.Add(new(nodeName, NodeKind.Sentinel, NodeRole.Sentinel, node["HOST"], port));
                continue;
            }

            // The first node of each shard is its planned primary.
            var shard = Number(shards.ElementAtOrDefault(index));
            var role = nodes.Exists(other => other.Shard == shard) ? NodeRole.Replica : NodeRole.Primary;
            nodes.Add(new(nodeName, NodeKind.Data, role, node["HOST"], port, shard));
        }

        var primaries = nodes.Count(node => node.Role == NodeRole.Primary);
        if (primaries == 0)
            return null;
        return new()
        {
            Name = name,
            Platform = platform,
            Topology = failover switch
            {
                FailoverMode.None => "standalone",
                FailoverMode.Manual => "replication",
                _ => WireName.Of(failover),
            },
            Shape = new()
            {
                Failover = failover,
                Primaries = primaries,
                ReplicasPerPrimary = (addresses.Length / primaries) - 1,
                Sentinels = sentinels.Length,
                HasPrimaryService = facts.ContainsKey("PRIMARY_SERVICE"),
            },
            Nodes = [.. nodes.Select(node => node with { BothPorts = BothPorts.Find(facts.GetValueOrDefault(BothPorts.Variable), node.Port) })],
            External = ExternalAccess.FromJson(texts.GetValueOrDefault(External)),
            Auth = facts.GetValueOrDefault("AUTH") == "yes",
            Tls = facts.GetValueOrDefault("TLS") == "yes",
            Persistent = facts.GetValueOrDefault("KEEPS") != WireName.Of(PersistenceMode.None),
        };
    }

    /// <summary>Parses lines of the form <c>NAME='value'</c>.</summary>
    public static Dictionary<string, string> ParseFacts(string text)
    {
        var facts = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var line in text.Split('\n'))
        {
            if (line.Split('=', 2) is [var name, var value])
                facts[name] = value.Trim('\'');
        }

        return facts;
    }

    // The files of removed nodes may still be there, so the failover mode must match too.
    private Dictionary<string, string>? FindNodeFacts(string address, string failoverMode)
    {
        var paths = texts.Keys.Where(path => path.EndsWith(NodeFacts, StringComparison.Ordinal)).Order(StringComparer.Ordinal);
        foreach (var facts in paths.Select(Facts))
        {
            var nodeAddress = $"{facts.GetValueOrDefault("HOST")}:{facts.GetValueOrDefault("PORT")}";
            if (nodeAddress == address && facts.GetValueOrDefault("FAILOVER") == failoverMode)
                return facts;
        }

        return null;
    }

    private string? Secret(string name) => texts.GetValueOrDefault($"form/secrets/{name}");

    private Dictionary<string, string> Facts(string path) => ParseFacts(texts.GetValueOrDefault(path, ""));

    private static string[] Words(Dictionary<string, string> facts, string name) =>
        facts.GetValueOrDefault(name, "").Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static int? Number(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;
}
