using System.Globalization;
using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Streams commands to one primary, as <c>redis-cli --pipe</c> does. After an exception it must be disposed.</summary>
/// <param name="replicas">How many planned replicas the primary has.</param>
internal sealed class PrimaryPipeline(RespConnection connection, RunningDeployment deployment, int replicas, TimeProvider time) : IDisposable
{
    private const int ReplicaWaitMilliseconds = 5000;

    private int _database;
    private int _awaitedReplicas = replicas;

    /// <summary>Sends commands. Returns false if <c>MSETNX</c> found one of its keys.</summary>
    /// <exception cref="IOException">The connection failed, or the primary refused a command.</exception>
    public async Task<bool> SendAsync(IReadOnlyList<KeyCommand> commands, CancellationToken stop)
    {
        var all = WithSelectAndWait(commands);
        // All replies are read even after an error, so that no command is still on its way when the caller repeats it.
        var replies = await connection.AskAllAsync(all, Encode, stop);
        if (Array.Find(replies, IsFailure) is RefusedException refused)
            throw refused;

        var written = ReplicationInfo.Parse(RespReader.TextOf(replies[^2]));
        var confirmed = int.Parse(RespReader.TextOf(replies[^1]), CultureInfo.InvariantCulture);
        await using var onStop = stop.Register(connection.Dispose);
        // A replica that has stopped delays only one batch.
        _awaitedReplicas = await new ReplicaWait(new RawConnection(connection), deployment, time)
            .WithoutFollowersAsync(written, confirmed, _awaitedReplicas, TimeSpan.FromMilliseconds(ReplicaWaitMilliseconds));
        return !all.Where((command, i) => command.Name is WholeKeyCommands.SetAllIfAbsent && replies[i] is not "1").Any();
    }

    public void Dispose() => connection.Dispose();

    private List<KeyCommand> WithSelectAndWait(IReadOnlyList<KeyCommand> commands)
    {
        var all = new List<KeyCommand>(commands.Count + 3);
        foreach (var command in commands)
        {
            if (command.Database != _database)
                all.Add(new(command.Database, "SELECT", Digits.Of(command.Database)));
            _database = command.Database;
            all.Add(command);
        }

        // A load that outran a replica would overflow the replica's output buffer, and cause a full sync.
        all.Add(new(_database, "INFO", [.. "replication"u8]));
        all.Add(new(_database, "WAIT", Digits.Of(_awaitedReplicas), Digits.Of(ReplicaWaitMilliseconds)));
        return all;
    }

    private static void Encode(KeyCommand command, RespWriter writer)
    {
        writer.BeginCommand(2 + command.Arguments.Length);
        writer.WriteWord(command.Name);
        writer.WriteWord(command.Key);
        foreach (var argument in command.Arguments)
            writer.WriteWord(argument);
    }

    private static bool IsFailure(object? reply) =>
        reply is RefusedException refused && !refused.Message.StartsWith("BUSYKEY", StringComparison.Ordinal);
}
