using RedisInfra.Client;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>
/// Makes a replay independent of when it runs. While Redis loads an AOF it lets no key expire, but it takes a hash field
/// whose TTL has passed since for missing. The stream has an <c>HDEL</c> for each field that really expired.
/// </summary>
/// <param name="sourceVersion">The source's <c>redis_version</c>. Valkey, which needs no repair, reports 7.2.</param>
internal sealed class ClockRepair(TemporaryServer server, string sourceVersion)
{
    private const string ShowExpired = "DEBUG SET-ALLOW-ACCESS-EXPIRED 1";
    private const string HideExpired = "DEBUG SET-ALLOW-ACCESS-EXPIRED 0";

    /// <summary>The latest expiry time that Redis accepts for a field.</summary>
    private const string FarFuture = "70368744177663";

    /// <summary>Leaves one key if the server can read an expired field, and none otherwise.</summary>
    private static readonly string[] s_probe =
    [
        ShowExpired, "HSET hash field 1", "HPEXPIREAT hash 1000 FIELDS 1 field", "RPUSH names hash",
        "SORT names BY nosort GET *->field STORE values", "LREM values 0 ", "DEL hash names", HideExpired,
    ];

    private readonly bool _hasFieldTtls = !Version.TryParse(sourceVersion, out var version) || version >= new Version(7, 4);
    private bool? _canShowExpired;
    private long _doubtfulKeys;
    private long _unstampedSeries;

    /// <summary>Describes what could not be made right in the files so far.</summary>
    public IEnumerable<string> Doubts()
    {
        if (_doubtfulKeys > 0)
        {
            yield return $"{CountOf(_doubtfulKeys)} keys were changed by HINCRBY, HSETEX or SORT, which this server replays "
                + "wrongly for a hash field whose TTL has passed since. Restore to Redis 8.8 for the exact values";
        }

        if (_unstampedSeries > 0)
        {
            yield return $"{CountOf(_unstampedSeries)} time series were changed by TS.INCRBY or TS.DECRBY without a TIMESTAMP. "
                + "Those samples get the time of this restore, which can merge them and push older samples out";
        }
    }

    /// <summary>Adds commands to an AOF if it needs them.</summary>
    /// <param name="streamStart">The position of the first command after the snapshot.</param>
    public async Task ApplyAsync(string path, long streamStart, CancellationToken stop)
    {
        var survey = new ClockSurvey();
        Scan(path, streamStart, survey.Add, stop);
        _unstampedSeries += survey.UnstampedSeries;
        if (!_hasFieldTtls)
            return;

        var readsFields = survey.KeysFromFields > 0;
        var showsExpired = readsFields && (_canShowExpired ??= await ProbeAsync($"{path}.probe", stop));
        if (readsFields && !showsExpired && (survey.HasFieldTtls || SnapshotMayHaveFieldTtls(path)))
            _doubtfulKeys += survey.KeysFromFields;
        if (!showsExpired && !survey.RemovesFieldTtls)
            return;
        WriteRepaired(path, $"{path}.repaired", streamStart, showsExpired, stop);
        File.Move($"{path}.repaired", path, overwrite: true);
    }

    private static string CountOf(long keys) => keys < ClockSurvey.MostKeys ? $"{keys}" : $"at least {keys}";

    private static byte[] Encode(string command) => RawConnection.Encode(command.Split(' '));

    private static void Scan(string path, long streamStart, Action<ClockCommand> found, CancellationToken stop)
    {
        var scanner = new CommandScanner(streamStart, ClockCommand.LimitOf, scanned =>
        {
            if (ClockCommand.Of(scanned) is { } command)
                found(command);
        });
        using var file = File.OpenRead(path);
        file.Position = streamStart;
        var buffer = new byte[64 * 1024];
        while (file.Read(buffer) is > 0 and var count)
        {
            stop.ThrowIfCancellationRequested();
            scanner.Scan(buffer.AsSpan(0, count));
        }
    }

    private static bool SnapshotMayHaveFieldTtls(string path)
    {
        using var file = File.OpenRead(path);
        var reader = new RdbReader(file);
        try
        {
            return reader.Read(values: false).Any(_ => reader.HasFieldTtls);
        }
        catch (NotSupportedException)
        {
            return true;
        }
    }

    private static void WriteRepaired(string from, string to, long streamStart, bool showsExpired, CancellationToken stop)
    {
        using var source = File.OpenRead(from);
        using var target = new BufferedStream(PrivateFile.Open(to, FileMode.CreateNew));
        var buffer = new byte[64 * 1024];
        void CopyUpTo(long position)
        {
            while (source.Read(buffer, 0, (int)Math.Min(buffer.Length, position - source.Position)) is > 0 and var count)
                target.Write(buffer, 0, count);
        }

        // HPERSIST passes over an expired field even then, but HPEXPIREAT does not.
        void Repair(ClockCommand command)
        {
            if (command.Kind != ClockCommand.Effect.RemovesFieldTtl)
                return;
            CopyUpTo(command.Position);
            var extension = new RespWriter();
            extension.WriteCommand(["HPEXPIREAT", command.Arguments[0], FarFuture, .. command.Arguments.Skip(1)]);
            target.Write(extension.Written.Span);
        }

        CopyUpTo(streamStart);
        target.Write(showsExpired ? Encode(ShowExpired) : []);
        Scan(from, streamStart, Repair, stop);
        CopyUpTo(source.Length);
        target.Write(showsExpired ? Encode(HideExpired) : []);
    }

    // DEBUG is no stable interface, so the server's behaviour decides instead of its version.
    private async Task<bool> ProbeAsync(string path, CancellationToken stop)
    {
        await File.WriteAllBytesAsync(path, [.. s_probe.SelectMany(Encode)], stop);
        await using var output = await ServerOutput.RunAsync(server, path, ArchiveReplay.ServerOptions, stop);
        return ArchiveReplay.FindFailure(output) is null && output.Info["db0"].StartsWith("keys=1,", StringComparison.Ordinal);
    }
}
