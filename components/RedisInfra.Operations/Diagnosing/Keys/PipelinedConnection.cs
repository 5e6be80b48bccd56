using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Unicode;
using RedisInfra.Backups;

namespace RedisInfra.Operations;

/// <summary>
/// Sends commands to one node, a batch in one round trip. Unlike the shared connections, it takes binary arguments and
/// may change its own state, such as the selected database.
/// </summary>
internal sealed class PipelinedConnection(Stream stream, CancellationToken stop)
{
    private readonly RespReader _reader = new(stream);
    private readonly ArrayBufferWriter<byte> _batch = new();

    /// <summary>Returns the reply as <see cref="RespReader.Read"/> does, which includes an error.</summary>
    public async Task<object?> AskAsync(params object[] command) => (await AskAllAsync([command]))[0];

    /// <param name="commands">Each word is a byte array, a string or a number.</param>
    public async Task<object?[]> AskAllAsync(IReadOnlyList<object[]> commands)
    {
        if (commands.Count == 0)
            return [];
        _batch.ResetWrittenCount();
        foreach (var command in commands)
            Append(command);
        await stream.WriteAsync(_batch.WrittenMemory, stop);

        var replies = new object?[commands.Count];
        for (var i = 0; i < replies.Length; i++)
        {
            await _reader.WaitForValueAsync(stop);
            replies[i] = _reader.Read();
        }

        return replies;
    }

    private void Append(object[] command)
    {
        AppendHeader('*', command.Length);
        foreach (var word in command)
        {
            var bytes = word as byte[] ?? Encoding.UTF8.GetBytes(Convert.ToString(word, CultureInfo.InvariantCulture)!);
            AppendHeader('$', bytes.Length);
            _batch.Write(bytes);
            _batch.Write("\r\n"u8);
        }
    }

    private void AppendHeader(char type, int count)
    {
        const int LongestHeader = 16;
        Utf8.TryWrite(_batch.GetSpan(LongestHeader), CultureInfo.InvariantCulture, $"{type}{count}\r\n", out var length);
        _batch.Advance(length);
    }
}
