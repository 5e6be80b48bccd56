using System.Net.Sockets;
using System.Security.Authentication;
using RedisInfra.Client;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>
/// Sends queries to one primary without waiting for each reply, at a fraction of the CPU time that StackExchange.Redis takes. It connects
/// on first use and after a failure. Calls must not overlap.
/// </summary>
/// <param name="only">The database that stands for database 0. Null if each keeps its number.</param>
internal sealed class ShardPipeline(Func<CancellationToken, Task<Stream>> dial, string[] credentials, int? only, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan s_connectTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_stallTimeout = TimeSpan.FromSeconds(30);
    private static readonly KeyQuery s_multi = new("MULTI");
    private static readonly KeyQuery s_position = new("INFO replication");
    private static readonly KeyQuery s_exec = new("EXEC");

    private RespConnection? _connection;
    private int _database;

    /// <summary>Sends all queries for each key, to the shard that has the key.</summary>
    /// <param name="shardOf">Returns null for a key that cannot exist, whose replies are then null.</param>
    /// <returns>The replies for the first key, then those for the second, and so on.</returns>
    public static async Task<object?[]> AskAsync(
        Func<DatabaseKey, ShardPipeline?> shardOf, IReadOnlyList<DatabaseKey> keys, KeyQuery[] queries, ReplySpool spool, CancellationToken stop)
    {
        var replies = new object?[keys.Count * queries.Length];
        var shards = Enumerable.Range(0, keys.Count).ToLookup(index => shardOf(keys[index]));
        await Task.WhenAll(shards.Select(shard => shard.Key?.AskAsync(keys, shard, queries, replies, spool, stop) ?? Task.CompletedTask));
        return replies;
    }

    /// <summary>Sends the queries for each group of keys in a transaction, and returns its replies with its place in the replication stream.</summary>
    /// <param name="groups">The keys of a group must have the same database and hash slot.</param>
    public async Task<PositionedReplies[]> AskAtPositionsAsync(
        IReadOnlyList<DatabaseKey[]> groups, KeyQuery[] queries, ReplySpool spool, CancellationToken stop)
    {
        var commands = new List<Command>();
        var results = new object?[groups.Count];
        foreach (var (index, keys) in groups.Index())
        {
            Select(keys[0].Database, commands);
            commands.Add(new(s_multi));
            commands.AddRange(keys.SelectMany(key => queries.Select(query => new Command(query, key.Name))));
            commands.AddRange(new(s_position), new(s_exec, Place: index));
        }

        await ExchangeAsync(commands, results, spool, stop);
        return [.. groups.Zip(results.Select(Replies.ElementsOf), (keys, replies) => new PositionedReplies(keys, replies[..^1], PositionIn(replies[^1])))];
    }

    public void Dispose()
    {
        _connection?.Dispose();
        (_connection, _database) = (null, 0);
    }

    private static ReplicationPosition PositionIn(object? info) =>
        ReplicationPosition.OfPrimary(InfoReply.Parse(RespReader.TextOf(Replies.BytesOf(info))));

    /// <summary>Returns whether an error is about the command or its key. The others, such as <c>MOVED</c>, are about the server.</summary>
    private static bool IsAnswer(RefusedException refused) => refused.Message.Split(' ')[0] is "ERR" or "NOPERM" or "WRONGTYPE";

    private Task AskAsync(
        IReadOnlyList<DatabaseKey> keys, IEnumerable<int> own, KeyQuery[] queries, object?[] replies, ReplySpool spool, CancellationToken stop)
    {
        var commands = new List<Command>((own.Count() * queries.Length) + 1);
        foreach (var index in own)
        {
            var key = keys[index];
            Select(key.Database, commands);
            for (var query = 0; query < queries.Length; query++)
                commands.Add(new(queries[query], key.Name, Place: (index * queries.Length) + query));
        }

        return ExchangeAsync(commands, replies, spool, stop);
    }

    private void Select(int database, List<Command> commands)
    {
        if ((only ?? database) == _database)
            return;
        _database = only ?? database;
        commands.Add(new(new("SELECT", _database)));
    }

    /// <exception cref="IOException">The connection failed, or the server could not answer.</exception>
    private async Task ExchangeAsync(List<Command> commands, object?[] results, ReplySpool spool, CancellationToken stop)
    {
        try
        {
            var connection = _connection ?? await ConnectAsync(stop);
            connection.Divert = spool.Divert;
            var replies = await connection.AskAllAsync(commands, static (command, writer) => command.Query.Write(command.Key, writer), stop);
            for (var index = 0; index < replies.Length; index++)
            {
                var place = commands[index].Place;
                if (replies[index] is RefusedException refused && (place is null || !IsAnswer(refused)))
                    throw refused;
                if (place is not null)
                    results[place.Value] = replies[index];
            }
        }
        catch (Exception e)
        {
            Dispose();
            stop.ThrowIfCancellationRequested();
            if (e is SocketException or AuthenticationException or ObjectDisposedException or OperationCanceledException)
                throw new IOException(RedisFailure.ReasonOf(e), e);
            throw;
        }
    }

    private async Task<RespConnection> ConnectAsync(CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(s_connectTimeout, time);
        await using var onStop = stop.Register(timeout.Cancel);
        var connection = _connection = new(await dial(timeout.Token)) { StallTimeout = s_stallTimeout };
        await connection.LogInAsync(credentials, stop);
        // The name keeps these commands out of the findings of `diagnose`. A refusal does no harm.
        await connection.TryAskAsync(["CLIENT", "SETNAME", ConnectedClient.OwnName], stop);
        return connection;
    }

    /// <param name="Place">Where the reply goes among the results. Null if it only has to be no error.</param>
    private readonly record struct Command(KeyQuery Query, byte[]? Key = null, int? Place = null);
}
