using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>One real server on loopback, which starts on first use and admits only the operator user.</summary>
public sealed class KeyServer : IDisposable
{
    private const string Password = "operator-password";

    private readonly string _directory = Directory.CreateTempSubdirectory("redisinfra-keys-").FullName;
    private Process? _process;

    public KeyServer()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        Deployment = new()
        {
            Name = "cache",
            Topology = "standalone",
            Platform = "local",
            Shape = new() { Failover = FailoverMode.None, Primaries = 1, ReplicasPerPrimary = 0 },
            Nodes = [new() { Name = "cache-0", Kind = NodeKind.Data, Role = NodeRole.Primary, Host = "127.0.0.1", Port = port }],
            OperatorPassword = Password,
        };
        Nodes = new(Deployment, TimeProvider.System);
    }

    internal RunningDeployment Deployment { get; }

    internal RedisNodes Nodes { get; }

    /// <summary>Leaves a running server without keys and without a memory limit.</summary>
    internal async Task ResetAsync()
    {
        _process ??= await StartAsync();
        await Eventually.TrueAsync(async () => (await ReadAsync())[0].Info is not null);
        await RunAsync("FLUSHALL", "ASYNC");
        await RunAsync("CONFIG", "SET", "maxmemory", "0", "maxmemory-policy", "noeviction");
    }

    /// <summary>Uses redis-cli, because filling the server can take longer than <see cref="Nodes"/> waits.</summary>
    internal async Task<string> RunAsync(params string[] command)
    {
        string[] line = ["redis-cli", "-e", "-p", $"{Deployment.Nodes[0].Port}", "--user", "operator", "--pass", Password, .. command];
        return ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(line), line);
    }

    internal Task<string> EvalAsync(string script) => RunAsync("EVAL", script, "0");

    internal Task<NodeReading[]> ReadAsync() => NodeReading.OfAsync(Nodes, Deployment.Nodes);

    public void Dispose()
    {
        Nodes.Dispose();
        _process?.Kill();
        _process?.WaitForExit();
        _process?.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private async Task<Process> StartAsync()
    {
        await File.WriteAllLinesAsync(Path.Combine(_directory, "redis.conf"),
        [
            "bind 127.0.0.1", $"port {Deployment.Nodes[0].Port}", "save \"\"", "logfile redis.log", "enable-debug-command yes",
            "repl-diskless-sync-delay 0", "lfu-decay-time 0", "user default off", $"user operator on >{Password} ~* &* +@all",
        ]);
        return ChildProcess.Start(["redis-server", "redis.conf"], directory: _directory);
    }
}
