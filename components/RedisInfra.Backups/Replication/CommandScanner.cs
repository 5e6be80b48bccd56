using System.Runtime.CompilerServices;
using System.Text;
using RedisInfra.Client;

namespace RedisInfra.Backups;

/// <summary>Finds the commands in a replication stream. It keeps only the arguments that its caller asks for.</summary>
/// <param name="start">An offset between two commands. For <see cref="Boundary"/>, it must be outside a transaction.</param>
/// <param name="limitOf">Gets each command's name in capitals, and returns how much of its arguments to keep.</param>
/// <param name="onCommand">Gets each command when it is complete, and before <see cref="Boundary"/> passes it.</param>
internal sealed class CommandScanner(
    long start, Func<ReadOnlySpan<byte>, ArgumentLimit> limitOf, Action<ScannedCommand> onCommand)
{
    /// <summary>Longer than any name that a caller looks for.</summary>
    private const int MaxNameBytes = 16;

    private readonly RespParser _parser = new();

    // Plain arrays hold what is kept of the name and the arguments, because lists make the scan measurably slower.
    private byte[] _kept = new byte[256];
    private int[] _wordEnds = new int[16];
    private int _keptBytes;
    private int _keptWords;
    private int _roomInWord;
    private ArgumentLimit _limit;
    private long _wordsLeft;
    private long _commandStart = start;
    private bool _isInTransaction;

    /// <summary>The offset after the last scanned byte.</summary>
    public long Received { get; private set; } = start;

    /// <summary>The offset after the last complete command or transaction.</summary>
    public long Boundary { get; private set; } = start;

    private bool IsWordKept => _keptWords <= _limit.Count;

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
                    BeginCommand(words: token.Length);
                    break;
                case RespTokenKind.BulkHeader when _wordsLeft > 0 && token is { Type: '$', Length: not RespToken.UnknownLength }:
                    break;
                case RespTokenKind.BulkPart:
                    Keep(token.Bytes);
                    break;
                case RespTokenKind.BulkEnd:
                    Keep(token.Bytes);
                    if (IsWordKept)
                        EndKeptWord();
                    if (--_wordsLeft == 0)
                        EndCommand(end: Received - bytes.Length);
                    break;
                default:
                    throw HistoryLostException.NotCommands();
            }
        }
    }

    private void BeginCommand(long words)
    {
        _wordsLeft = words;
        _keptBytes = 0;
        _keptWords = 0;
        _roomInWord = MaxNameBytes;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Keep(ReadOnlySpan<byte> part)
    {
        var count = Math.Min(part.Length, _roomInWord);
        if (count == 0)
            return;
        if (count > _kept.Length - _keptBytes)
            Array.Resize(ref _kept, Math.Max(_keptBytes + count, 2 * _kept.Length));
        part[..count].CopyTo(_kept.AsSpan(_keptBytes));
        _keptBytes += count;
        _roomInWord -= count;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void EndKeptWord()
    {
        if (_keptWords == 0)
        {
            var name = _kept.AsSpan(0, _keptBytes);
            Ascii.ToUpperInPlace(name, out _);
            _limit = limitOf(name);
        }

        if (_keptWords == _wordEnds.Length)
            Array.Resize(ref _wordEnds, 2 * _keptWords);
        _wordEnds[_keptWords++] = _keptBytes;
        _roomInWord = IsWordKept ? _limit.BytesOfEach : 0;
    }

    private void EndCommand(long end)
    {
        var command = new ScannedCommand(_commandStart, _kept, _wordEnds.AsSpan(0, _keptWords));
        onCommand(command);
        _commandStart = end;
        var name = command.Name;
        _isInTransaction = name.SequenceEqual("MULTI"u8) || (_isInTransaction && !name.SequenceEqual("EXEC"u8));
        if (!_isInTransaction)
            Boundary = end;
    }
}
