using System.Buffers;
using System.Text;
using RedisInfra.Client;

namespace RedisInfra.Backups;

/// <summary>A command in a replication stream whose effect can depend on the clock of the server that replays it.</summary>
/// <param name="Position">Where the command begins in the file.</param>
/// <param name="Arguments">Only the key, if the other arguments can be large values.</param>
internal sealed record ClockCommand(long Position, ClockCommand.Effect Kind, List<byte[]> Arguments)
{
    private static readonly (string Name, Effect Kind)[] s_commands =
    [
        ("HPEXPIREAT", Effect.SetsFieldTtl), ("HSETEX", Effect.ReadsFieldAndSetsTtl), ("HPERSIST", Effect.RemovesFieldTtl),
        ("HINCRBY", Effect.ReadsField), ("SORT", Effect.ReadsField),
        ("TS.INCRBY", Effect.AddsSample), ("TS.DECRBY", Effect.AddsSample),
    ];

    public enum Effect
    {
        SetsFieldTtl,
        ReadsField,
        ReadsFieldAndSetsTtl,
        RemovesFieldTtl,
        AddsSample,
    }

    /// <summary>Finds these commands from the file's position to its end.</summary>
    public static void FindIn(Stream file, Action<ClockCommand> found, CancellationToken stop)
    {
        var (parser, word, buffer) = (new RespParser(), new ArrayBufferWriter<byte>(), new byte[64 * 1024]);
        var (start, wordsLeft, isInName) = (file.Position, 0L, false);
        ClockCommand? command = null;
        while (file.Read(buffer) is > 0 and var count)
        {
            stop.ThrowIfCancellationRequested();
            var end = file.Position;
            ReadOnlySpan<byte> bytes = buffer.AsSpan(0, count);
            while (parser.TryRead(ref bytes, out var token))
            {
                if (token.Kind == RespTokenKind.ArrayHeader)
                    (wordsLeft, isInName) = (token.Length, true);
                var isKept = isInName || command is { Arguments: [] } or { Kind: Effect.RemovesFieldTtl or Effect.AddsSample };
                if (isKept && token.Kind is RespTokenKind.BulkPart or RespTokenKind.BulkEnd)
                    word.Write(token.Bytes);
                if (token.Kind != RespTokenKind.BulkEnd)
                    continue;

                if (isInName)
                    command = Named(word.WrittenSpan, start);
                else if (isKept)
                    command!.Arguments.Add(word.WrittenSpan.ToArray());
                word.ResetWrittenCount();
                isInName = false;
                if (--wordsLeft > 0)
                    continue;
                if (command is not null)
                    found(command);
                start = end - bytes.Length;
            }
        }
    }

    private static ClockCommand? Named(ReadOnlySpan<byte> word, long position)
    {
        foreach (var (name, kind) in s_commands)
        {
            if (Ascii.EqualsIgnoreCase(word, name))
                return new(position, kind, []);
        }

        return null;
    }
}
