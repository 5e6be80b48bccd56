using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using OpenTelemetry;
using OpenTelemetry.Instrumentation.StackExchangeRedis;
using OpenTelemetry.Trace;
using StackExchange.Redis;

namespace RedisInfra.Verification.Tests;

/// <summary>Runs the OpenTelemetry recipe of docs/how-to/clients.md.</summary>
public sealed class TracingTests
{
    [Fact, Runs(Needs.Redis)]
    public async Task The_commands_of_plain_and_keyed_clients_are_traced_without_the_role_probes()
    {
        await using var primary = await PlainServer.StartAsync();
        await using var replica = await PlainServer.StartAsync($"replicaof 127.0.0.1 {primary.Port}");
        using var spans = new SpanNames();
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder.AddRedisInfraClient("sessions", settings => settings.ConnectionString = $"{primary.Address},{replica.Address}");
        builder.AddKeyedRedisInfraClient("events", settings => settings.ConnectionString = primary.Address);
        builder.Services.AddOpenTelemetry().WithTracing(tracing => tracing
            .AddRedisInstrumentation(options => options.Filter = context => context.ProfiledCommand.Command != "ROLE")
            .ConfigureRedisInstrumentation((services, redis) =>
                redis.AddConnection(services.GetRequiredKeyedService<IConnectionMultiplexer>("events")))
            .AddProcessor(spans));
        builder.Services.Configure<StackExchangeRedisInstrumentationOptions>(options => options.FlushInterval = TimeSpan.FromMilliseconds(100));

        using (var host = builder.Build())
        {
            await host.StartAsync();
            await primary.AskAsync("CONFIG RESETSTAT");
            await Eventually.TrueAsync(async () => (await primary.AskAsync("INFO commandstats")).Contains("_role:", StringComparison.Ordinal));
            await host.Services.GetRequiredService<IConnectionMultiplexer>().GetDatabase().SetAddAsync("set", 1);
            await host.Services.GetRequiredKeyedService<IConnectionMultiplexer>("events").GetDatabase().ListRightPushAsync("list", 1);
            await Eventually.TrueAsync(() => spans.Seen.ContainsKey("SADD") && spans.Seen.ContainsKey("RPUSH"));
            await host.StopAsync();
        }

        Assert.False(spans.Seen.ContainsKey("ROLE"));
    }

    private sealed class SpanNames : BaseProcessor<Activity>
    {
        public ConcurrentDictionary<string, bool> Seen { get; } = new(StringComparer.Ordinal);

        public override void OnEnd(Activity data) => Seen[data.DisplayName] = true;
    }
}
