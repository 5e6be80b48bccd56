using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Reads a comparison's deployment, and retries during failovers and slot migrations.</summary>
internal sealed class TargetReader(KeyWriter writer, TargetFacts target, TimeProvider time) : SideReader(target.Server, writer)
{
    private readonly KeyWriter _writer = writer;
    private readonly List<ShardPipeline> _shards = [];
    private readonly Dictionary<int, ShardPipeline> _bySlot = [];

    /// <summary>Whether a reading has failed, so that the primaries may be others than at the start.</summary>
    public bool WasDisrupted { get; private set; }

    /// <summary>Opens a raw connection to one of the deployment's servers.</summary>
    public static Task<Stream> DialAsync(RunningDeployment deployment, IServer server, CancellationToken stop)
    {
        // A managed service's shards are not among the deployment's nodes.
        var (host, port) = server.EndPoint switch
        {
            System.Net.DnsEndPoint name => (name.Host, name.Port),
            System.Net.IPEndPoint address => (address.Address.ToString(), address.Port),
            _ => throw new NotSupportedException($"{server.EndPoint}"),
        };
        return RawConnectionFactory.OpenAsync(deployment, deployment.Nodes[0] with { Host = host, Port = port }, deployment.Tls, stop);
    }

    public Task<KeyReading[]> ReadAsync(IReadOnlyList<DatabaseKey> keys, ReplySpool spool, CancellationToken stop) => DumpAsync(keys, spool, stop);

    public override async Task<object?[]> AskAsync(IReadOnlyList<DatabaseKey> keys, KeyQuery[] queries, ReplySpool spool, CancellationToken stop)
    {
        var replies = await _writer.WithRetriesAsync(database: 0, async data =>
        {
            try
            {
                if (_shards.Count == 0)
                    await FindShardsAsync(data.Multiplexer);
                return await ShardPipeline.AskAsync(ShardOf, keys, queries, spool, stop);
            }
            catch (IOException e)
            {
                Dispose();
                WasDisrupted = true;
                // An IOException would count as a failure of the source.
                throw new RedisConnectionException(ConnectionFailureType.SocketFailure, CommandFlags.None, e.Message, e);
            }
        }, stop);
        var refusal = replies.OfType<RefusedException>().FirstOrDefault(refused => !KeyDifference.IsWrongType(refused));
        return refusal is null ? replies : throw new BackupException($"{target.Name}: {refusal.Message}", refusal);
    }

    public override void Dispose()
    {
        _shards.ForEach(shard => shard.Dispose());
        _shards.Clear();
        _bySlot.Clear();
    }

    private ShardPipeline? ShardOf(DatabaseKey key) => key.Database >= target.Databases
        ? null
        : _bySlot.GetValueOrDefault(target.SlotOf(key.Name)) ?? throw new IOException("a hash slot has no known primary");

    private async Task FindShardsAsync(IConnectionMultiplexer client)
    {
        var shards = target.Shards;
        if (WasDisrupted)
        {
            // The client has sent none of the commands, so no redirection has told it of a new primary.
            await client.ConfigureAsync();
            shards = [.. (await Task.WhenAll(_writer.Primaries.Select(TargetShard.ReadAsync))).OfType<TargetShard>()];
        }

        var deployment = _writer.Deployment;
        foreach (var shard in shards)
        {
            _shards.Add(new(stop => DialAsync(deployment, shard.Server, stop), deployment.OperatorAuthArguments, only: null, time));
            foreach (var slot in shard.Slots)
                _bySlot[slot] = _shards[^1];
        }

        if (!target.IsCluster && _shards.Count > 1)
            throw new IOException("two nodes claim to be the primary");
    }
}
