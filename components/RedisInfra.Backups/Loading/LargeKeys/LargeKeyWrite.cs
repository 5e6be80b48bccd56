using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Assembles one large value in its <see cref="StagingKey"/>, and renames that key when the value is complete.</summary>
internal sealed class LargeKeyWrite(RdbEntry first, byte[] staging, KeyWriter writer, BulkSender sender)
{
    private const int CommandsAtOnce = 2000;

    private readonly ExpiryCounter _fieldExpiries = new(writer.Now);
    private long _length;

    /// <summary>The offset of the last byte of a string that is not zero. If a primary has that byte, it has all earlier pieces.</summary>
    private long? _lastSetByte;

    public Task BeginAsync(StreamStates streams, CancellationToken stop) => RetryAsync(async keys =>
    {
        // A deletion would count as a client's, and so would excuse a missing key.
        if (await keys.KeyExistsAsync(staging, CommandFlags.DemandMaster))
            await keys.KeyDeleteAsync(staging);
        if (first.Kind == ValueKind.Stream)
            await WholeKeyCommands.Restore(streams.Of(first) with { Key = staging }, replaces: true).ExecuteAsync(keys);
        // A string that grew piece by piece would be copied often, and would keep spare memory.
        if (first.Kind == ValueKind.Text)
            await keys.StringSetRangeAsync(staging, first.Piece!.TextLength - 1, new byte[1]);
    }, stop);

    /// <exception cref="BackupException">Earlier pieces were lost.</exception>
    public async Task AddAsync(RdbEntry piece, CancellationToken stop)
    {
        var (commands, length) = PieceCommands.For(piece, staging, _length);
        if (!await sender.TrySendAsync(commands, stop))
            await RetryAsync(keys => RepeatAsync(keys, commands), stop);
        var offset = _length;
        _length += length;
        if (piece.HasFieldTtls || piece.HasMemberTtls)
            await ExpireFieldsAsync(HashField.Read(piece.Value), stop);

        await RetryAsync(keys => RequireAllPiecesAsync(keys, staging), stop);
        if (piece.Kind == ValueKind.Text && commands[0].Arguments[^1].AsSpan().LastIndexOfAnyExcept((byte)0) is >= 0 and var index)
            _lastSetByte = offset + index;
    }

    /// <param name="replaces">If false, an existing key is kept.</param>
    /// <returns>How many commands it sent that the servers count as deletions.</returns>
    public async Task<int> CommitAsync(bool replaces, CancellationToken stop)
    {
        var wasSent = false;
        await RetryAsync(async keys =>
        {
            // If the reply to an earlier attempt was lost, the value has its final name already.
            var isRenamed = wasSent && !await keys.KeyExistsAsync(staging, CommandFlags.DemandMaster);
            await RequireAllPiecesAsync(keys, isRenamed ? first.Key! : staging);
            wasSent = true;
            if (!isRenamed)
                await RenameAsync(keys, replaces);
        }, stop);
        return first.ExpiresAt is null ? 1 : 2;
    }

    private async Task RenameAsync(IDatabase keys, bool replaces)
    {
        if (first.ExpiresAt is { } expiresAt)
            await new KeyCommand(first.Database, "PEXPIREAT", staging, Digits.Of(expiresAt)).ExecuteAsync(keys);
        try
        {
            if (!await keys.KeyRenameAsync(staging, first.Key, replaces ? When.Always : When.NotExists))
                await keys.KeyDeleteAsync(staging);
        }
        catch (RedisServerException e) when (e.Message.StartsWith("ERR no such key", StringComparison.Ordinal))
        {
            var hasExpired = first.ExpiresAt <= writer.Now.ToUnixTimeMilliseconds() || _fieldExpiries.CountExpired(writer.Now) == _length;
            if (!hasExpired)
                throw PiecesLost();
            if (replaces)
                await keys.KeyDeleteAsync(first.Key);
        }
    }

    /// <summary>Sends a piece of which any commands may have run already.</summary>
    private async Task RepeatAsync(IDatabase keys, List<KeyCommand> commands)
    {
        var isList = first.Kind == ValueKind.List;
        if (isList && await keys.ListLengthAsync(staging, CommandFlags.DemandMaster) > _length)
            await (_length == 0 ? keys.KeyDeleteAsync(staging) : keys.ListTrimAsync(staging, 0, _length - 1));
        // A redirection could change the order of pipelined commands, which a list's length would not reveal.
        foreach (var together in commands.Chunk(isList ? 1 : CommandsAtOnce))
            await Task.WhenAll(together.Select(command => RepeatAsync(keys, command)));
    }

    private static async Task RepeatAsync(IDatabase keys, KeyCommand command)
    {
        try
        {
            await command.ExecuteAsync(keys);
        }
        catch (RedisServerException e) when (e.Message.Contains("XADD is equal or smaller", StringComparison.Ordinal))
        {
            // The stream has the entry, or else its length will be wrong.
        }
    }

    private async Task ExpireFieldsAsync(List<HashField> fields, CancellationToken stop)
    {
        fields.ForEach(field => _fieldExpiries.Add(field.ExpiresAt));
        foreach (var together in PieceCommands.Expire(fields, first.Kind, first.Database, staging).Chunk(CommandsAtOnce))
            await RetryAsync(keys => Task.WhenAll(together.Select(command => command.ExecuteAsync(keys))), stop);
    }

    private async Task RequireAllPiecesAsync(IDatabase keys, byte[] key)
    {
        var length = (long)await KeyCommand.LengthOf(first.Kind, first.Database, key).ExecuteAsync(keys);
        var missing = (first.Kind == ValueKind.Text ? first.Piece!.TextLength : _length) - length;
        if (missing < 0 || (missing > 0 && missing > _fieldExpiries.CountExpired(writer.Now)))
            throw PiecesLost();
        if (_lastSetByte is { } at && (byte[]?)await keys.StringGetRangeAsync(key, at, at, CommandFlags.DemandMaster) is not [not 0])
            throw PiecesLost();
    }

    private BackupException PiecesLost() => new(
        $"a failover or an eviction lost a part of the key {first.QuotedKey} while it was written. The deployment is only partly "
        + "loaded; run the same command again, an import with --overwrite [keys-missing]");

    private async Task RetryAsync(Func<IDatabase, Task> attempt, CancellationToken stop) =>
        await writer.WithRetriesAsync(first.Database, async keys =>
        {
            await attempt(keys);
            return true;
        }, stop);
}
