using System.Diagnostics;

namespace RedisInfra.Chaos;

/// <summary>An open redis-cli connection to a node. It keeps working while the node refuses new connections, or while its password changes.</summary>
internal sealed class NodeSession(Process client) : IDisposable
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(20);

    private async Task SendAsync(string command)
    {
        await client.StandardInput.WriteLineAsync(command);
        await client.StandardInput.FlushAsync();
    }

    /// <returns>The last of the reply's lines, or null if the node has exited or does not answer.</returns>
    public async Task<string?> AskAsync(string command, int lines = 1)
    {
        using var deadline = new CancellationTokenSource(s_timeout);
        try
        {
            await SendAsync(command);
            string? line = null;
            for (var i = 0; i < lines; i++)
                line = await client.StandardOutput.ReadLineAsync(deadline.Token);
            return line;
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            return null;
        }
    }

    public void Dispose()
    {
        client.Kill();
        client.Dispose();
    }
}
