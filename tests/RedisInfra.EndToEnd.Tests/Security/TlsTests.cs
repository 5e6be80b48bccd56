using System.Globalization;
using RedisInfra.Components.Tests;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Enabling and disabling TLS on a deployment with data, and renewing certificates while a client writes.</summary>
public sealed class TlsTests
{
    private const int Keys = 500;
    private const string Fill = "for i = 1, 500 do redis.call('SET', '{x}' .. i, i) end";

    private const string Tls = "tls: { enabled: true, issuer: files, clientCertificates: required, files: { certificate: tls.crt, key: tls.key, authority: tls-ca.crt } }";

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(10);

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("{ kind: sentinel, replicas: 1, sentinels: 3 }", "cache-node-", 2)]
    [InlineData("{ kind: cluster, shards: 3, replicasPerShard: 1 }", "cache-shard-2-", 2)] // shard 2 has the slot of {x}
    public async Task Enabling_and_disabling_TLS_keeps_all_data(string topology, string nodePrefix, int nodes)
    {
        await using var project = new TestProject(StackWith(topology, "{ enabled: false }"));
        await project.Up();
        await project.RedisCli(nodePrefix + "0", "cache", "EVAL", Fill, "1", "{x}");
        foreach (var tls in new[] { "{ enabled: true, clientCertificates: required, minimumVersion: 1.3 }", "{ enabled: false }" })
        {
            project.WriteStack(StackWith(topology, tls));
            await project.Up();
            for (var index = 0; index < nodes; index++)
                Assert.Equal(Keys.ToString(CultureInfo.InvariantCulture), await project.RedisCli($"{nodePrefix}{index}", "cache", "DBSIZE"));
        }
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Renewed_certificate_files_are_applied_while_a_client_writes_and_expired_ones_are_refused()
    {
        const string Topology = "{ kind: sentinel, replicas: 1, sentinels: 3 }";
        await using var project = new TestProject("");
        using var authority = new TestAuthority(project.Root);
        string Stack(TlsFiles files)
        {
            var certificate = Path.GetFileName(files.Certificate);
            var key = Path.GetFileName(files.Key);
            var ca = Path.GetFileName(files.Authority);
            return StackWith(Topology, $"{{ enabled: true, issuer: files, files: {{ certificate: {certificate}, key: {key}, authority: {ca} }} }}");
        }

        project.WriteStack(Stack(authority.Issue("ended", days: -1, "127.0.0.1", "localhost")));
        var refused = await project.Run("up");
        Assert.True(refused.ExitCode == 2, refused.ToString());
        Assert.Contains("cache.tls.files.certificate", refused.Error, StringComparison.Ordinal);
        Assert.Empty(project.Servers());

        project.WriteStack(Stack(authority.Issue("first", days: 100, "127.0.0.1", "localhost")));
        await project.Up();
        var dataServers = project.DataServerIds();
        var outputs = (await project.Outputs())["deployments"]!["cache"]!;
        await using var client = await Application.ConnectAsync(outputs);
        using var done = new CancellationTokenSource();
        var writing = WriteAsync(client.GetDatabase(), done.Token);

        project.WriteStack(Stack(authority.Issue("second", days: 200, "127.0.0.1", "localhost")));
        await project.Up();
        await done.CancelAsync();
        var (written, failed) = await writing;
        Assert.True(written > 0);
        Assert.Equal(0, failed);
        Assert.Equal(dataServers, project.DataServerIds());

        var verified = await project.Run("verify", "--json", "-");
        Assert.Contains($" {TimeProvider.System.GetUtcNow().AddDays(200):yyyy-MM-dd}", verified.Output, StringComparison.Ordinal);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("{ kind: sentinel, replicas: 1, sentinels: 3 }", "cache-node-0", "")]
    [ThoroughData("{ kind: replication, replicas: 1 }", "cache-node-0", "redis: { io-threads: 2 }")] // the same update restarts the nodes
    [ThoroughData("{ kind: cluster, shards: 3, replicasPerShard: 1 }", "cache-shard-2-0", "redis: { io-threads: 2 }")]
    public async Task One_update_recovers_from_an_expired_certificate(string topology, string primary, string otherChange)
    {
        await using var project = new TestProject("");
        using var authority = new TestAuthority(project.Root, isIntermediate: true);
        authority.Issue("tls", days: 100, "127.0.0.1", "localhost");
        project.WriteStack(LocalStacks.Cache(topology, Tls));
        await project.Up();
        await project.RedisCli(primary, "cache", "EVAL", Fill, "1", "{x}");
        await InstallAsync(project, authority.Issue("ended", days: -1, "127.0.0.1", "localhost"));
        var dataServers = project.DataServerIds();

        var restart = await project.Run("restart");
        Assert.True(restart.ExitCode == 1, restart.ToString());
        MessageAssert.Contains($"{primary} ... [certificate-expired]", restart.Error);

        authority.Issue("tls", days: 200, "127.0.0.1", "localhost");
        project.WriteStack(LocalStacks.Cache(topology, otherChange.Length == 0 ? Tls : $"{Tls}\n      {otherChange}"));
        await project.Up();
        Assert.Equal(Keys.ToString(CultureInfo.InvariantCulture), await project.RedisCli(primary, "cache", "DBSIZE"));
        Assert.Equal(otherChange.Length == 0, dataServers.SequenceEqual(project.DataServerIds()));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_new_CA_with_client_certificates_needs_consent_and_restarts_no_data_node()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: sentinel, replicas: 1, sentinels: 3 }", Tls));
        using var first = new TestAuthority(project.Root);
        using var second = new TestAuthority(project.Root, days: 3);
        first.Issue("tls", days: 100, "127.0.0.1", "localhost");
        await project.Up();
        var dataServers = project.DataServerIds();
        await using var client = await Application.ConnectAsync((await project.Outputs())["deployments"]!["cache"]!);
        using var done = new CancellationTokenSource();
        var writing = WriteAsync(client.GetDatabase(), done.Token);

        second.Issue("tls", days: 100, "127.0.0.1", "localhost");
        MessageAssert.Contains("new CA ... security.md#replace-your-ca ... [confirmation-required]", (await project.Run("up")).Error);
        var update = await project.Succeeds("up", "--skip-drills", "--yes");

        await done.CancelAsync();
        Assert.Equal(0, (await writing).Failed);
        Assert.Equal(dataServers, project.DataServerIds());
        MessageAssert.Contains($"{TimeProvider.System.GetUtcNow().AddDays(3):yyyy-MM-dd} ... [certificate-expires-soon]", update.ToString());
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task One_update_replaces_an_expired_certificate_by_one_of_another_CA()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: standalone }", Tls));
        using var first = new TestAuthority(project.Root);
        using var second = new TestAuthority(project.Root);
        first.Issue("tls", days: 100, "127.0.0.1", "localhost");
        await project.Up();
        await project.RedisCli("cache-node-0", "cache", "SET", "kept", "yes");
        await InstallAsync(project, first.Issue("ended", days: -1, "127.0.0.1", "localhost"));

        second.Issue("tls", days: 100, "127.0.0.1", "localhost");
        await project.Succeeds("up", "--skip-drills", "--yes");
        Assert.Equal("yes", await project.RedisCli("cache-node-0", "cache", "GET", "kept"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_loop_of_a_pod_replaces_an_expired_certificate()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: standalone }", Tls));
        using var authority = new TestAuthority(project.Root);
        authority.Issue("tls", days: 100, "127.0.0.1", "localhost");
        await project.Up();
        await InstallAsync(project, authority.Issue("ended", days: -1, "127.0.0.1", "localhost"));

        var home = project.DeploymentPath("cache", "cache-node-0");
        var renewed = authority.Issue("renewed", days: 200, "127.0.0.1", "localhost");
        File.Copy(renewed.Certificate, Path.Combine(home, "secrets", "tls.crt"), overwrite: true);
        File.Copy(renewed.Key, Path.Combine(home, "secrets", "tls.key"), overwrite: true);
        Assert.Equal("", await project.RedisCli("cache-node-0", "cache", "PING"));
        using var loop = ChildProcess.Start(["env", $"NODE_HOME={home}", "POD_ROUND_SECONDS=0.05", "sh", project.DeploymentPath("cache", "bin/node.sh"), "monitor-pod"]);
        await Eventually.TrueAsync(async () => await project.RedisCli("cache-node-0", "cache", "PING") == "PONG");
    }

    /// <summary>Makes every server present the certificate, as if it had been deployed with it. The CLI would refuse an expired one.</summary>
    private static async Task InstallAsync(TestProject project, TlsFiles files)
    {
        const string Script = """
            for facts in */conf/node.env; do
              home=$PWD/${facts%/conf/node.env}
              cp "$1" "$home/secrets/tls.crt" && cp "$2" "$home/secrets/tls.key"
              if grep -q "KIND='sentinel'" "$facts"; then
                sh bin/local.sh crash "$home"
                while sh bin/local.sh alive "$home"; do :; done
                sh "$PWD/bin/local.sh" revive "$home"
              else
                # The server may require a client certificate, and accepts only a valid one.
                SECRETS=$home/run/secrets
                REDISCLI_AUTH=$(cat "$SECRETS/operator") redis-cli -e --user operator -p "$(. "$facts" && echo "$PORT")" --tls --cacert "$SECRETS/ca.crt" \
                  --cert "$SECRETS/tls.crt" --key "$SECRETS/tls.key" CONFIG SET tls-cert-file "$1" tls-key-file "$2"
                cat "$1" "$2" >"$home/loaded.key"
              fi
            done
            """;
        string[] command = ["sh", "-ec", Script, "sh", files.Certificate, files.Key];
        ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command, directory: project.DeploymentPath("cache", "")), command);
    }

    private static async Task<(int Written, int Failed)> WriteAsync(IDatabase database, CancellationToken done)
    {
        var (written, failed) = (0, 0);
        while (!done.IsCancellationRequested)
        {
            try
            {
                await database.StringSetAsync("key", written);
                written++;
            }
            catch (Exception e) when (FailedCommand.Is(e))
            {
                failed++;
            }

            await Task.Delay(s_pause, CancellationToken.None);
        }

        return (written, failed);
    }

    private static string StackWith(string topology, string tls) => LocalStacks.Cache(topology, $"tls: {tls}");
}
