using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using StackExchange.Redis;
using StackExchange.Redis.Configuration;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the sign-in hook with a fake that supplies its token as Microsoft's Entra helper does, through the options' defaults.</summary>
public sealed class SignInTests
{
    [Fact, Runs(Needs.Redis)]
    public async Task A_sign_in_may_hang_and_fail_and_renew_its_token()
    {
        await using var server = await PlainServer.StartAsync("user default off\nuser identity on >first ~* &* +@all");
        var tokens = new FakeTokens();
        var signIn = new TaskCompletionSource();
        using var clients = new HostedClients(builder =>
        {
            builder.Configuration["ConnectionStrings:r"] = $"{server.Address},abortConnect=false";
            builder.Configuration["RedisInfra:Client:ConfigurationOptions:SyncTimeout"] = "1000";
            builder.AddKeyedRedisInfraClient("r", settings => settings.BeforeConnectAsync = async options =>
            {
                await signIn.Task;
                options.Defaults = tokens;
            });
        });

        await clients.WaitForAsync("r", HealthStatus.Unhealthy, "BeforeConnectAsync");
        signIn.SetException(new InvalidOperationException("no token"));
        await clients.WaitForAsync("r", HealthStatus.Unhealthy, "no token");
        signIn = new();
        signIn.SetResult();
        await clients.WaitForAsync("r", HealthStatus.Healthy);
        Assert.Same(clients["r"], tokens.Connection);

        tokens.Current = "second";
        await server.AskAsync("ACL SETUSER identity resetpass >second");
        Assert.NotEqual("0", await server.AskAsync("CLIENT KILL USER identity"), StringComparer.Ordinal);
        await clients.WaitForAsync("r", HealthStatus.Healthy);
    }

    private sealed class FakeTokens : DefaultOptionsProvider
    {
        public string Current { get; set; } = "first";

        public ConnectionMultiplexer? Connection { get; private set; }

        public override string User => "identity";

        public override string Password => Current;

        public override Task AfterConnectAsync(ConnectionMultiplexer multiplexer, Action<string> log)
        {
            Connection = multiplexer;
            return Task.CompletedTask;
        }
    }
}
