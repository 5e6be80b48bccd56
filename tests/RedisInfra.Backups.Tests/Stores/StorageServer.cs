using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>An S3 or Azure Blob emulator from npm, with an empty bucket or container and the credential files for it.</summary>
internal sealed class StorageServer : IDisposable
{
    private const string S3Version = "s3rver@3.7.1";
    // Later versions add a telemetry library that takes a minute to install.
    private const string AzureVersion = "azurite@3.33.0";

    /// <summary>The 64-byte key of the emulator's test account.</summary>
    private static readonly string s_key = Convert.ToBase64String([.. Enumerable.Range(1, 64).Select(i => (byte)i)]);

    private readonly string _root;
    private readonly Process _process;

    private StorageServer(string root, Process process, BackupTarget target) => (_root, _process, Target) = (root, process, target);

    public BackupTarget Target { get; }

    /// <summary>The same target with the wrong credentials.</summary>
    public BackupTarget TargetWithWrongCredentials => Target with { Credentials = Path.Combine(_root, "stranger") };

    public static async Task<StorageServer> S3Async(int port)
    {
        var root = Directory.CreateTempSubdirectory("redisinfra-s3-").FullName;
        Directory.CreateDirectory(Path.Combine(root, "data"));
        foreach (var (file, name) in new[] { ("credentials", "S3RVER"), ("stranger", "SOMEBODY") })
            await File.WriteAllTextAsync(Path.Combine(root, file), $"[default]\naws_access_key_id = {name}\naws_secret_access_key = S3RVER\n");
        var process = await StartAsync(S3Version, "s3rver", ["--directory", Path.Combine(root, "data"), "--port", Text(port), "--configure-bucket", "backups"]);
        await WaitForPortAsync(port);
        return new(root, process, new() { S3 = "backups/redis", Endpoint = $"http://localhost:{Text(port)}", Credentials = Path.Combine(root, "credentials") });
    }

    public static async Task<StorageServer> AzureAsync(int port)
    {
        var root = Directory.CreateTempSubdirectory("redisinfra-azure-").FullName;
        string Connection(string key) => $"DefaultEndpointsProtocol=http;AccountName=backups;AccountKey={key};BlobEndpoint=http://127.0.0.1:{Text(port)}/backups;";
        await File.WriteAllTextAsync(Path.Combine(root, "credentials"), Connection(s_key));
        await File.WriteAllTextAsync(Path.Combine(root, "stranger"), Connection(Convert.ToBase64String(new byte[64])));
        string[] arguments = ["--silent", "--skipApiVersionCheck", "--location", root, "--blobPort", Text(port)];
        var process = await StartAsync(AzureVersion, "azurite-blob", arguments, ("AZURITE_ACCOUNTS", $"backups:{s_key}"));
        await WaitForPortAsync(port);
        await new Azure.Storage.Blobs.BlobContainerClient(Connection(s_key), "redis").CreateIfNotExistsAsync();
        return new(root, process, new() { AzureBlob = $"http://127.0.0.1:{Text(port)}/backups/redis/all", Credentials = Path.Combine(root, "credentials") });
    }

    public void Dispose()
    {
        _process.Kill(entireProcessTree: true);
        _process.WaitForExit();
        _process.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    private static string Text(int port) => port.ToString(CultureInfo.InvariantCulture);

    private static async Task<Process> StartAsync(string package, string program, string[] arguments, params (string Name, string Value)[] environment)
    {
        var executable = Path.Combine(await Npm.GetAsync(package), ".bin", program);
        var start = new ProcessStartInfo(executable, arguments) { UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true };
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        var process = Process.Start(start)!;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }

    private static async Task WaitForPortAsync(int port)
    {
        using var budget = new CancellationTokenSource(TimeSpan.FromMinutes(1), TimeProvider.System);
        while (true)
        {
            using var client = new TcpClient();
            try
            {
                await client.ConnectAsync("localhost", port, budget.Token);
                return;
            }
            catch (SocketException)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, budget.Token);
            }
        }
    }
}
