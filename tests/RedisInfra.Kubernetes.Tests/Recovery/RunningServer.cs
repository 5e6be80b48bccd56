using System.Diagnostics;
using System.Net.Sockets;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A server process that ends with the test.</summary>
internal sealed class RunningServer(Process process) : IDisposable
{
    public async Task UntilListeningAsync(string host, int port)
    {
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        await Eventually.TrueAsync(async () =>
        {
            Assert.False(process.HasExited, $"the server for port {port} has exited");
            using var client = new TcpClient();
            await client.ConnectAsync(host, port).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return client.Connected;
        });
    }

    public void Dispose()
    {
        process.Kill(entireProcessTree: true);
        process.WaitForExit();
        process.Dispose();
    }
}
