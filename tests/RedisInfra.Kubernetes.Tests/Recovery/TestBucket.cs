namespace RedisInfra.Kubernetes.Tests;

/// <summary>A bucket in an S3 emulator that pods can reach. It runs outside the namespace, and so outlives it.</summary>
internal sealed class TestBucket(RunningServer server, DirectoryInfo directory, string host, int port) : IDisposable
{
    /// <summary>The value of <c>backup.to</c> for this bucket.</summary>
    public string Location => $"{{ s3: backups/redis, endpoint: 'http://{host}:{port}', credentials: storage }}";

    /// <summary>The value of <c>backup</c> for daily and continuous backups to this bucket.</summary>
    public string ContinuousBackups => $"{{ schedule: '0 3 * * *', continuous: true, to: {Location} }}";

    /// <summary>Also loads the verifier image, which takes the backups.</summary>
    public static async Task<TestBucket> StartAsync(TestNamespace ns, int port = 4569)
    {
        var apiServer = await ns.KubectlAsync("config", "view", "--minify", "--output", "jsonpath={.clusters[0].cluster.server}");
        var host = new Uri(apiServer).Host;
        var program = $"{await Npm.GetAsync("s3rver@3.7.1")}/.bin/s3rver";
        await ns.Cluster.LoadImageAsync("redisinfra-test/verifier:1.0");

        var directory = Directory.CreateTempSubdirectory("redisinfra-s3-");
        var server = new RunningServer(ns.Cluster.StartBesideApiServer(
            program, "--silent", "--directory", directory.FullName,
            "--address", host, "--port", $"{port}", "--configure-bucket", "backups"));
        await server.UntilListeningAsync(host, port);
        return new(server, directory, host, port);
    }

    public static Task CreateSecretAsync(TestNamespace ns) => ns.KubectlAsync(
        "create", "secret", "generic", "storage",
        "--from-literal", "credentials=[default]\naws_access_key_id = S3RVER\naws_secret_access_key = S3RVER\n");

    public void Dispose()
    {
        server.Dispose();
        directory.Delete(recursive: true);
    }
}
