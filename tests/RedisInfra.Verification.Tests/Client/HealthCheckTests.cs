using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using RedisInfra.Client;
using StackExchange.Redis;

namespace RedisInfra.Verification.Tests;

/// <summary>What the health check and the CLI's connections report about a real server.</summary>
[Runs(InParallel = true)]
public sealed class HealthCheckTests
{
    [Theory, Runs(Needs.Redis)]
    [InlineData("CONFIG SET maxmemory 1", "CONFIG SET maxmemory 0", "OOM")]
    [InlineData("CONFIG SET min-replicas-to-write 1", "CONFIG SET min-replicas-to-write 0", "NOREPLICAS")]
    [InlineData("ACL SETUSER shop -@write", "ACL SETUSER shop +@write", "NOPERM")]
    [InlineData("CLIENT PAUSE 600000 WRITE", "CLIENT UNPAUSE", "answer")]
    public async Task The_check_fails_for_as_long_as_writes_are_refused(string refuse, string accept, string cause)
    {
        await using var server = await PlainServer.StartAsync("user shop on >word ~* &* +@all");
        using var clients = new HostedClients(("r", $"{server.Address},user=shop,password=word,syncTimeout=1000", null));
        await clients.WaitForAsync("r", HealthStatus.Healthy);
        await server.AskAsync(refuse);
        await clients.WaitForAsync("r", HealthStatus.Unhealthy, cause);
        await server.AskAsync(accept);
        await clients.WaitForAsync("r", HealthStatus.Healthy);
        Assert.Equal("0", await server.AskAsync("DBSIZE"));
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData("-@write", "HealthCheckReadOnly", "false", HealthStatus.Degraded)]
    [InlineData("-@write", "HealthCheckReadOnly", "true", HealthStatus.Healthy)]
    [InlineData("-set", "HealthCheckKeyPrefix", "shop:", HealthStatus.Degraded)]
    public async Task A_user_that_cannot_test_writes_is_healthy_only_as_a_reader(string rule, string setting, string value, HealthStatus status)
    {
        await using var server = await PlainServer.StartAsync($"user shop on >word ~* &* +@all {rule}");
        using var clients = new HostedClients(builder =>
        {
            builder.Configuration[$"RedisInfra:Client:{setting}"] = value;
            builder.AddKeyedRedisInfraClient("r", settings => settings.ConnectionString = $"{server.Address},user=shop,password=word");
        });
        await clients.WaitForAsync("r", status);
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData("CONFIG SET maxmemory 1", "CONFIG SET maxmemory 0", "OOM")]
    [InlineData("CONFIG SET min-replicas-to-write 1", "CONFIG SET min-replicas-to-write 0", "NOREPLICAS")]
    public async Task Refused_writes_are_named_without_a_key_that_the_user_may_write(string refuse, string accept, string cause)
    {
        await using var server = await PlainServer.StartAsync("user shop on >word ~shop:* &* +@all");
        using var clients = new HostedClients(("r", $"{server.Address},user=shop,password=word", null));
        await clients.WaitForAsync("r", HealthStatus.Degraded, "HealthCheckKeyPrefix");
        await server.AskAsync(refuse);
        await clients.WaitForAsync("r", HealthStatus.Unhealthy, cause);
        await server.AskAsync(accept);
        await clients.WaitForAsync("r", HealthStatus.Degraded, "HealthCheckKeyPrefix");
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Mutual_TLS_works_with_a_server_that_knows_only_the_root_CA()
    {
        var certificates = CompanyCertificates.Create();
        await using var server = await PlainServer.StartAsync(tls: certificates);
        using var clients = new HostedClients(builder => Register(builder, $"{server.Address},ssl=true", certificates));
        await clients.WaitForAsync("r", HealthStatus.Healthy);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("password=wrong", "", "WRONGPASS")]
    [InlineData("password=wrong,serviceName=main", "", "WRONGPASS")]
    [InlineData("", "", "NOAUTH")]
    [InlineData("password=word,ssl=false", "", "TLS setting")]
    [InlineData("password=word", "foreign CA", "not trusted")]
    [InlineData("password=word", "no client certificate", "certificate")]
    [InlineData("password=word", "KILL", "connection refused")]
    [InlineData("password=word", "STOP", "TLS handshake got no answer")]
    public async Task A_failed_connection_names_its_cause(string login, string fault, string cause)
    {
        var certificates = CompanyCertificates.Create();
        await using var server = await PlainServer.StartAsync("user default on >word ~* &* +@all", certificates);
        if (fault is "KILL" or "STOP")
            await server.SignalAsync(fault);
        var given = fault switch
        {
            "foreign CA" => certificates with { Root = CompanyCertificates.Create().Root },
            "no client certificate" => certificates with { Chain = "", Key = "" },
            _ => certificates,
        };
        var connectionString = $"{server.Address},ssl=true,syncTimeout=1000,connectTimeout=1500,connectRetry=1,{login}";

        using var clients = new HostedClients(builder => Register(builder, $"{connectionString},abortConnect=false", given));
        await clients.WaitForAsync("r", HealthStatus.Unhealthy, cause);

        var options = ConfigurationOptions.Parse(connectionString);
        options.SslClientAuthenticationOptions = host => PemTls.OptionsFor(host, given.Root, given.Chain == "" ? null : given.Chain, given.Key);
        await Eventually.TrueAsync(async () =>
        {
            var reason = RedisFailure.ReasonOf(await Assert.ThrowsAsync<RedisConnectionException>(() => RedisConnector.ConnectAsync(options)));
            Assert.DoesNotContain("abortConnect", reason, StringComparison.Ordinal);
            return reason.Contains(cause, StringComparison.Ordinal);
        });
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("wrong password", "WRONGPASS")]
    [InlineData("foreign CA", "not trusted")]
    [InlineData("KILL", "connection refused")]
    [ThoroughData("STOP", "TLS handshake got no answer")]
    [ThoroughData("unknown name", "no primary named other")]
    public async Task A_failed_connection_through_a_sentinel_names_the_primarys_cause(string fault, string cause)
    {
        var certificates = CompanyCertificates.Create();
        await using var primary = await PlainServer.StartAsync(
            fault == "wrong password" ? "user default on >other ~* &* +@all" : "user default on >word ~* &* +@all",
            fault == "foreign CA" ? CompanyCertificates.Create() : certificates);
        await using var sentinel = await PlainServer.StartSentinelAsync(primary, certificates);
        if (fault is "KILL" or "STOP")
            await primary.SignalAsync(fault);
        var (name, culprit) = fault == "unknown name" ? ("other", sentinel) : ("main", primary);
        var connectionString = $"{sentinel.Address},serviceName={name},ssl=true,password=word,sentinelUser=test,sentinelPassword=any,"
            + "syncTimeout=1000,connectTimeout=1500,connectRetry=1";

        using var clients = new HostedClients(builder => Register(builder, connectionString, certificates));
        await clients.WaitForAsync("r", HealthStatus.Unhealthy, cause);

        Task NamesCauseAsync(Func<ConfigurationOptions, Task> connect)
        {
            var reason = "";
            async Task<bool> MatchesAsync()
            {
                var options = ConfigurationOptions.Parse(connectionString);
                options.SslClientAuthenticationOptions = host => PemTls.OptionsFor(host, certificates.Root, certificates.Chain, certificates.Key);
                reason = RedisFailure.ReasonOf(await Assert.ThrowsAnyAsync<Exception>(() => connect(options)));
                return reason.Contains(cause, StringComparison.Ordinal) && reason.Contains(culprit.Address, StringComparison.Ordinal);
            }

            return Eventually.PollAsync(MatchesAsync, TimeSpan.FromSeconds(90), TimeSpan.FromMilliseconds(200), () => Task.FromResult(reason));
        }

        await Task.WhenAll(NamesCauseAsync(options => DeploymentConnection.OpenAsync(options)), NamesCauseAsync(RedisConnector.ConnectAsync));
    }

    private static void Register(HostApplicationBuilder builder, string connectionString, CompanyCertificates certificates)
    {
        builder.Configuration["ConnectionStrings:r"] = connectionString;
        builder.Configuration["R_REDIS_CA"] = certificates.Root;
        builder.Configuration["R_REDIS_CLIENT_CERT"] = certificates.Chain;
        builder.Configuration["R_REDIS_CLIENT_KEY"] = certificates.Key;
        builder.AddKeyedRedisInfraClient("r");
    }
}
