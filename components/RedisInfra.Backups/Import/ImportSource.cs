using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>The Redis to import from, given by a primary, a sentinel, or any node of a cluster.</summary>
internal sealed record ImportSource
{
    /// <summary>The server's address. For a Unix socket, the host is its absolute path and the port is 0.</summary>
    public required NodeAddress Address { get; init; }

    public bool Tls { get; init; }

    /// <summary>The ACL user; null to authenticate with the password only.</summary>
    public string? User { get; init; }

    public string? Password { get; init; }

    /// <summary>The CA that signed the server's certificate, as PEM. Default: the CAs that this machine trusts.</summary>
    public string? Authority { get; init; }

    /// <summary>The client certificate with any intermediate certificates, as PEM.</summary>
    public string? Certificate { get; init; }

    /// <summary>The client certificate's private key, as PEM. Default: the key in <see cref="Certificate"/>.</summary>
    public string? Key { get; init; }

    /// <summary>The name under which sentinels know the primary. If set, <see cref="Address"/> is a sentinel's.</summary>
    public string? PrimaryName { get; init; }

    /// <summary>The sentinels' password, if they have one.</summary>
    public string? SentinelPassword { get; init; }

    /// <summary>The only database to import. Its keys go to the deployment's database 0. Default: every database keeps its keys and its number.</summary>
    public int? Database { get; init; }

    /// <summary>The arguments of <c>AUTH</c>; empty without a user and a password.</summary>
    internal string[] Credentials
    {
        get
        {
            if (User is not null)
                return [User, Password ?? ""];
            return Password is null ? [] : [Password];
        }
    }

    /// <summary>Returns the address. The passwords and the key are left out, so that a log cannot reveal them.</summary>
    public override string ToString() => Address.ToString();

    /// <summary>Describes the endpoint of a managed service.</summary>
    internal static ImportSource Of(RunningDeployment service) => new()
    {
        Address = service.Nodes[0].Address,
        Tls = service.Tls,
        User = service.User,
        Password = service.Password,
        Authority = service.Certificates?.Authority,
    };

    /// <summary>Returns all primaries of the source. Throws if a shard is unreachable, because its keys would be missing without notice.</summary>
    internal async Task<IReadOnlyList<IServer>> FindPrimariesAsync(ConnectionMultiplexer connection)
    {
        if (connection.GetServers().Any(server => server.ServerType == ServerType.Sentinel))
            throw new BackupException($"{Address}: is a sentinel; add --primary-name with the name that it monitors [source-sentinel]");
        var primaries = connection.GetServers().Where(s => s is { IsConnected: true, IsReplica: false }).ToList();
        // The given node of a cluster may be a replica, and the only node that can be reached.
        var clusterNode = connection.GetServers().FirstOrDefault(s => s is { IsConnected: true, ServerType: ServerType.Cluster });
        if (primaries.Count == 0 && clusterNode is null)
            throw await NotAPrimaryAsync(connection);
        if (clusterNode is null)
            return primaries;
        var cluster = (await (primaries.FirstOrDefault() ?? clusterNode).ClusterNodesAsync())!;
        var owners = cluster.Nodes.Where(n => !n.IsReplica && n.Slots.Count > 0).Select(n => n.EndPoint).ToList();
        var missing = owners.Where(owner => !primaries.Exists(p => Equals(p.EndPoint, owner))).ToList();
        if (missing.Count > 0)
            throw UnreachableSource.OfClusterNodes(Address, missing);
        return [.. primaries.Where(p => owners.Contains(p.EndPoint))];
    }

    /// <summary>Opens a raw connection to one of the source's servers.</summary>
    internal Task<Stream> DialAsync(IServer server, CancellationToken stop)
    {
        var (host, port) = server.EndPoint switch
        {
            DnsEndPoint name => (name.Host, name.Port),
            IPEndPoint address => (address.Address.ToString(), address.Port),
            UnixDomainSocketEndPoint socket => (socket.ToString(), 0),
            _ => throw new NotSupportedException($"{server.EndPoint}"),
        };
        return DialAsync(new NodeAddress(host, port), stop);
    }

    internal Task<Stream> DialAsync(NodeAddress node, CancellationToken stop) =>
        RawConnectionFactory.OpenAsync(node.Host, node.Port, EncryptionFor(node.Host), tunnel: null, stop);

    /// <exception cref="BackupException">A certificate or the key is not valid.</exception>
    internal void Validate()
    {
        try
        {
            EncryptionFor(Address.Host);
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            throw new BackupException(
                $"--authority, --certificate or --key: {e.Message} Pass PEM files, with the certificate's own unencrypted key [source-certificate]", e);
        }
    }

    internal SslClientAuthenticationOptions? EncryptionFor(string host)
    {
        // Like StackExchange.Redis, expect the given name from a node that is known only by its IP address. A managed service's certificate has no other.
        var isGivenByName = !IPAddress.TryParse(Address.Host, out _);
        var certifiedHost = isGivenByName && IPAddress.TryParse(host, out _) ? Address.Host : host;
        return Tls ? ClientTlsOptions.OptionsFor(certifiedHost, Authority, Certificate, Key ?? Certificate) : null;
    }

    /// <param name="node">The node to connect to first. Default: <see cref="Address"/>.</param>
    internal ConfigurationOptions ToOptions(NodeAddress? node = null)
    {
        var options = new ConfigurationOptions
        {
            AllowAdmin = true,
            ConfigurationChannel = "",
            TieBreaker = "",
            User = User,
            Password = Password,
            Ssl = Tls,
            SyncTimeout = 30_000,
            AsyncTimeout = 30_000,
        };
        if (Tls)
            options.SslClientAuthenticationOptions = host => EncryptionFor(host)!;
        var first = node ?? Address;
        if (first.IsUnixSocket)
            options.EndPoints.Add(new UnixDomainSocketEndPoint(first.Host));
        else
            options.EndPoints.Add(first.Host, first.Port);
        return options;
    }

    private async Task<BackupException> NotAPrimaryAsync(ConnectionMultiplexer connection)
    {
        var replica = Array.Find(connection.GetServers(), server => server.IsConnected);
        var primary = replica is null ? null : ReplicationInfo.Of(await KeyScan.InfoAsync(replica, "replication")).Upstream;
        return new(primary is null
            ? $"{Address}: is not a primary, or can't be reached; pass the address of the primary"
            : $"{Address}: is not a primary, but a replica of {primary}; pass that address to --from [source-is-replica]");
    }
}
