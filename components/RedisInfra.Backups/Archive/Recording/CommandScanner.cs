using System.Text;
using RedisInfra.Client;

namespace RedisInfra.Backups;

/// <summary>Finds the ends of the commands in a replication stream. It keeps only the start of a command's first two words.</summary>
/// <param name="start">An offset between two transactions.</param>
/// <param name="onCommand">Gets each command's name in capitals, when the command is complete and before <see cref="Boundary"/> passes it.</param>
internal sealed class CommandScanner(long start, CommandScanner.Handler onCommand)
{
    private readonly RespParser _parser = new();
    private readonly byte[] _name = new byte[16];
    private readonly byte[] _argument = new byte[64];
    private int _nameLength;
    private int _argumentLength;
    private long _wordsLeft;
    private long _word;
    private bool _isInTransaction;

    public delegate void Handler(ReadOnlySpan<byte> name, ReadOnlySpan<byte> firstArgument);

    /// <summary>The offset after the last scanned byte.</summary>
    public long Received { get; private set; } = start;

    /// <summary>The offset after the last complete command or transaction.</summary>
    public long Boundary { get; private set; } = start;

    /// <exception cref="HistoryLostException">The bytes are not commands.</exception>
    /// <exception cref="RespProtocolException">The bytes are not even RESP.</exception>
    public void Scan(ReadOnlySpan<byte> bytes)
    {
        Received += bytes.Length;
        while (_parser.TryRead(ref bytes, out var token))
        {
            switch (token.Kind)
            {
                case RespTokenKind.ArrayHeader when _wordsLeft == 0 && token.Type == '*':
                    (_wordsLeft, _word, _nameLength, _argumentLength) = (token.Length, 0, 0, 0);
                    break;
                case RespTokenKind.BulkHeader when _wordsLeft > 0 && token is { Type: '$', Length: not RespToken.UnknownLength }:
                    break;
                case RespTokenKind.BulkPart:
                    Keep(token.Bytes);
                    break;
                case RespTokenKind.BulkEnd:
                    Keep(token.Bytes);
                    EndWord(offset: Received - bytes.Length);
                    break;
                default:
                    throw HistoryLostException.NotCommands();
            }
        }
    }

    private void Keep(ReadOnlySpan<byte> part)
    {
        if (_word == 0)
            _nameLength += CopyWhatFits(part, _name.AsSpan(_nameLength));
        else if (_word == 1)
            _argumentLength += CopyWhatFits(part, _argument.AsSpan(_argumentLength));
    }

    private static int CopyWhatFits(ReadOnlySpan<byte> part, Span<byte> room)
    {
        var count = Math.Min(part.Length, room.Length);
        part[..count].CopyTo(room);
        return count;
    }

    private void EndWord(long offset)
    {
        _word++;
        if (--_wordsLeft > 0)
            return;
        var name = _name.AsSpan(0, _nameLength);
        Ascii.ToUpperInPlace(name, out _);
        onCommand(name, _argument.AsSpan(0, _argumentLength));
        _isInTransaction = name.SequenceEqual("MULTI"u8) || (_isInTransaction && !name.SequenceEqual("EXEC"u8));
        if (!_isInTransaction)
            Boundary = offset;
    }
}
