using System.Diagnostics;
using System.Globalization;

namespace RedisInfra.Verification;

/// <summary>A connection to an isolated node from its side of the partition, through a <c>redis-cli</c> that the platform's command starts there.</summary>
internal sealed class IsolatedNodeConnection : IRawConnection
{
    private readonly Process _process;

    private IsolatedNodeConnection(Process process) => _process = process;

    /// <param name="command">The node's <see cref="Topology.NodePartition.Aside"/>.</param>
    public static async Task<IRawConnection> OpenAsync(string command, string[] authArguments)
    {
        var connection = new IsolatedNodeConnection(ProcessRunner.Start(ProcessRequest.Of(command), redirects: true));
        connection._process.ErrorDataReceived += (_, _) => { };
        connection._process.BeginErrorReadLine();
        if (authArguments.Length > 0 && await connection.AskAsync(["AUTH", .. authArguments]) is not "+OK")
            throw new IOException("the password is refused");
        return connection;
    }

    public async Task<string> AskAsync(params string[] words)
    {
        await _process.StandardInput.WriteLineAsync(string.Join(' ', words.Select(Quote)));
        await _process.StandardInput.FlushAsync();
        string? line;
        do
            line = await _process.StandardOutput.ReadLineAsync() ?? throw new IOException("the client on the isolated side has exited");
        while (line.Length == 0); // redis-cli prints an empty line after an error
        if (line == "OK")
            return "+OK";
        return long.TryParse(line, CultureInfo.InvariantCulture, out _) ? $":{line}" : $"-{line}";
    }

    public void Dispose()
    {
        if (!_process.HasExited)
            _process.Kill(entireProcessTree: true);
        _process.Dispose();
    }

    private static string Quote(string word)
    {
        if (word.Length > 0 && word.All(char.IsAsciiLetterOrDigit))
            return word;
        var escaped = word
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal)
            .Replace("\n", "\\n", StringComparison.Ordinal);
        return $"\"{escaped}\"";
    }
}
