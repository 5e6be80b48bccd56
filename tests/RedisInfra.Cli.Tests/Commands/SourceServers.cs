using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Stacks;
using RedisInfra.Stacks.Tests;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The base of the tests that run <c>init --from</c> against plain servers in the project's directory.</summary>
public abstract class SourceServers : IDisposable
{
    protected const string Password = "old-secret";

    private readonly List<Process> _servers = [];

    private protected ProjectRig Rig { get; } = new();

    public void Dispose()
    {
        foreach (var server in _servers)
        {
            server.Kill();
            server.WaitForExit();
            server.Dispose();
        }

        Rig.Dispose();
        GC.SuppressFinalize(this);
    }

    protected static async Task<string> AskAsync(int port, params string[] words) =>
        (await ChildProcess.RunAsync(["redis-cli", "-p", $"{port}", "-a", Password, .. words])).Output;

    protected static int FindFreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, port: 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    protected Task<int> StartAsync(string directives) => LaunchAsync($"requirepass {Password}\n{directives}");

    protected async Task<int> LaunchAsync(string directives, params string[] arguments)
    {
        var port = FindFreePort();
        Rig[$"{port}.conf"] = $"port {port}\nbind 127.0.0.1\nlogfile {port}.log\n{directives}\n";
        var server = ChildProcess.Start(["redis-server", Rig.PathOf($"{port}.conf"), .. arguments], directory: Rig.PathOf(""));
        _servers.Add(server);
        await Eventually.TrueAsync(async () =>
        {
            if (server is { HasExited: true, ExitCode: not 0 })
                Assert.Fail(await server.StandardError.ReadToEndAsync() + Rig[$"{port}.log"]);
            return (await AskAsync(port, "PING")).Contains("PONG", StringComparison.Ordinal);
        });
        return port;
    }

    private protected async Task<DeploymentConfig> InitAsync(int port, string platform = "local", string stack = "local")
    {
        Rig["password"] = Password;
        var code = await Rig.RunAsync("init", "--stack", stack, "--platform", platform, "--from", $"127.0.0.1:{port}", "--password-file", "password");
        Assert.True(code == 0, Rig.Error);
        Assert.DoesNotContain(Password, Rig.Out + Rig.Error + Rig[$"Pulumi.{stack}.yaml"], StringComparison.Ordinal);
        var schemaErrors = StackSchemaValidator.ErrorsOf(YamlFile.Read(Rig.PathOf($"Pulumi.{stack}.yaml")));
        Assert.True(schemaErrors.Length == 0, schemaErrors);
        var values = StackFile.Read(ProjectFile.Find(Rig.PathOf("")), stack, [], decrypt: null).Values;
        return StackDefinition.Redis.Read(values, Rig.PathOf(""), stack).Deployments.Single();
    }
}
