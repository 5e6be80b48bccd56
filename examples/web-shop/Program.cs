using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.StackExchangeRedis;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.StackExchangeRedis;
using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
builder.AddRedisInfraClient("sessions");

// The cache and the SignalR backplane share that connection.
builder.Services.AddStackExchangeRedisCache(_ => { }).AddOptions<RedisCacheOptions>().Configure<IServiceProvider>(
    (cache, services) => cache.ConnectionMultiplexerFactory = () => Task.FromResult(services.GetRequiredService<IConnectionMultiplexer>()));
builder.Services.AddSignalR().AddStackExchangeRedis().Services.AddOptions<RedisOptions>().Configure<IServiceProvider>(
    (backplane, services) => backplane.ConnectionFactory = _ => Task.FromResult(services.GetRequiredService<IConnectionMultiplexer>()));

var app = builder.Build();
app.MapHealthChecks("/health");
app.MapHub<OffersHub>("/offers");
app.MapPost("/views/{product}", (string product, IConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync($"views:{{{product}}}"));
app.MapPut("/carts/{id}/{product}", (string id, string product, IDistributedCache cache, CancellationToken stop) => cache.SetStringAsync($"cart:{id}", product, stop));
app.MapGet("/carts/{id}", (string id, IDistributedCache cache, CancellationToken stop) => cache.GetStringAsync($"cart:{id}", stop));
await app.RunAsync();

internal sealed class OffersHub : Hub
{
    public Task Announce(string offer) => Clients.All.SendAsync("offer", offer, Context.ConnectionAborted);
}
