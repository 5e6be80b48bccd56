using System.Collections.Immutable;
using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>What a temporary server printed: its <c>INFO</c>, and after loading an AOF the line <c>OK</c> and a snapshot.</summary>
internal sealed class ServerOutput : IAsyncDisposable
{
    private readonly FileStream _file = SpoolFile.Create();

    private ServerOutput()
    {
    }

    /// <summary>Why the server did not load the file, or null.</summary>
    public string? Failure { get; private set; }

    public InfoReply Info { get; private set; } = new();

    public Stream? Snapshot { get; private set; }

    public static async Task<ServerOutput> RunAsync(TemporaryServer server, string file, ImmutableArray<string> options, CancellationToken stop)
    {
        var output = new ServerOutput();
        try
        {
            output.Failure = await server(file, options, output._file, stop);
            output.Parse();
            return output;
        }
        catch
        {
            await output.DisposeAsync();
            throw;
        }
    }

    public ValueTask DisposeAsync() => _file.DisposeAsync();

    private void Parse()
    {
        var head = new byte[Math.Min(_file.Length, 256 * 1024)];
        _file.Position = 0;
        _file.ReadExactly(head);
        var separator = "\nOK\n"u8;
        var end = head.AsSpan().IndexOf(separator);
        Info = InfoReply.Parse(Encoding.UTF8.GetString(head, 0, end < 0 ? head.Length : end));
        if (end < 0)
            return;
        _file.Position = end + separator.Length;
        Snapshot = _file;
    }
}
