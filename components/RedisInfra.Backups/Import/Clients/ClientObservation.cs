using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>What was seen of a source's clients, and the findings that follow from it.</summary>
/// <param name="onlyDatabase">The only database that is imported, whose clients alone move. Null for all.</param>
internal sealed class ClientObservation(TargetLimits limits, CommandTable table, int? onlyDatabase)
{
    /// <summary>Libraries that ask a server whether it is a cluster. StackExchange.Redis also puts its name into a connection's default name.</summary>
    private static readonly string[] s_detectCluster = ["SE.Redis", "rueidis"];

    /// <summary>Libraries whose cluster mode cannot connect to a single server, so that a connection to one proves the other mode.</summary>
    private static readonly string[] s_haveClusterMode = ["go-redis", "ioredis", "iovalkey", "jedis", "lettuce", "node-redis", "redis-py", "valkey-py"];

    private readonly Dictionary<string, ConnectedClient> _connections = new(StringComparer.Ordinal);
    private readonly HashSet<ClientFinding> _listed = [];

    public TrafficAnalyzer Traffic { get; } = new(limits, table, onlyDatabase);

    /// <summary>Whether an application has used a key in the sample, or waits for one and so will send its command again.</summary>
    public bool HasActiveApplication => Traffic.KeyUsers.Any(address => !IsOwn(ConnectionAt(address))) || Applications.Any(IsBlocked);

    public int Connections => Applications.Count();

    private IEnumerable<ConnectedClient> Applications => _connections.Values.Where(client => !IsOwn(client) && Moves(client));

    /// <summary>Returns null for a connection that was in no listing.</summary>
    public ConnectedClient? ConnectionAt(string address) => _connections.GetValueOrDefault(address);

    /// <param name="reply">The reply to <c>CLIENT LIST</c>.</param>
    public void AddListing(string reply)
    {
        foreach (var client in ConnectedClient.ParseAll(reply).Where(client => !IsAsking(client)))
        {
            // The clients of a Unix socket share one address.
            var address = client.Flags.Contains('U', StringComparison.Ordinal) ? $"{client.Host}:{client.Id}" : client.Address;
            _connections[address] = client with { Address = address };
            if (client.Database >= limits.Databases && Moves(client))
                _listed.Add(ClientFinding.OfDatabase(address, client.Database, onlyDatabase));
        }
    }

    /// <param name="wasSampled">Whether the commands were sampled for the whole time.</param>
    public List<ClientFinding> Judge(bool wasSampled)
    {
        var keyUsers = Applications.Where(client => table.HasKeys(CommandOf(client))).Select(client => client.Address);
        var redirected = Traffic.KeyUsers.Union(keyUsers, StringComparer.Ordinal).Select(JudgeMode).OfType<ClientFinding>();
        var unseen =
            from client in Applications
            let command = CommandOf(client)
            where MaySpanSlots(command) && !Traffic.Seen.Contains((client.Address, command)) && (!wasSampled || IsBlocked(client))
            select new ClientFinding(ClientProblem.CrossSlot, client.Address, command, IsProved: false);
        return [.. Traffic.Findings.Union(_listed).Concat(redirected).Concat(unseen).Where(finding => !IsOwn(ConnectionAt(finding.Address)))];
    }

    /// <summary>Lists the commands that the source has run at some time, that can span slots, and that the sample lacks.</summary>
    /// <param name="statistics">The reply to <c>INFO commandstats</c>.</param>
    public List<string> ListUnseenCommands(InfoReply statistics) =>
    [
        .. statistics.Names.Select(name => name.Replace("cmdstat_", "", StringComparison.Ordinal).ToUpperInvariant())
            .Where(MaySpanSlots)
            .Except(Traffic.Seen.Select(seen => seen.Name), StringComparer.Ordinal)
            .Order(StringComparer.Ordinal),
    ];

    private static string CommandOf(ConnectedClient client) => client.Command.ToUpperInvariant();

    private static bool IsOwn(ConnectedClient? client) =>
        client is not null && (client.IsOwn || client.Name.StartsWith($"{ConnectedClient.OwnName}-", StringComparison.Ordinal));

    /// <summary>Returns whether this is the connection that asked for the listing. Before Redis 7, a listing names no subcommand.</summary>
    private static bool IsAsking(ConnectedClient client) => client is { Command: "client|list" or "client", Database: 0, Name: "", Library: "" };

    private static bool IsBlocked(ConnectedClient client) => client.Flags.Contains('b', StringComparison.Ordinal);

    private bool Moves(ConnectedClient client) => onlyDatabase is null || client.Database == onlyDatabase;

    private bool MaySpanSlots(string command) => limits.NeedsOneSlot(command) && (command is "EXEC" || table.MayHaveSeveralKeys(command));

    private ClientFinding? JudgeMode(string address)
    {
        var client = ConnectionAt(address);
        var detectsCluster = Array.Exists(s_detectCluster, name => $"{client?.Library} {client?.Name}".Contains(name, StringComparison.Ordinal));
        if (limits.ClusterShards == 0 || detectsCluster)
            return null;
        var isPlain = Array.Exists(s_haveClusterMode, name => client?.Library.StartsWith(name, StringComparison.OrdinalIgnoreCase) == true);
        // A service can serve all slots at one address, until it is scaled.
        return new(ClientProblem.Moved, address, isPlain ? "not in cluster mode" : "unless its library detects a cluster", isPlain && limits.ClusterShards > 1);
    }
}
