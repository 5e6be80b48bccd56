#:package StackExchange.Redis
// A page that lists an orchestrator's nodes. It caches the list for a minute and each node for five. When the list has expired, it fetches only
// the nodes that changed. Without Redis the page still works, but slowly.
//   ../../redisinfra outputs --json --show-secrets | dotnet run nodes.cs
using System.Diagnostics;
using System.Text.Json.Nodes;
using StackExchange.Redis;

var orchestrator = new Orchestrator(nodes: 40);
var outputs = JsonNode.Parse(await Console.In.ReadToEndAsync())!;
var redis = await ConnectionMultiplexer.ConnectAsync((string)outputs["deployments"]!["nodes"]!["connectionString"]!);
var page = new Page(orchestrator, redis.GetDatabase());

await page.ShowAsync(); // warms up the JIT
orchestrator.Change(40);
await redis.GetDatabase().KeyDeleteAsync("nodes");
var cold = await TimeAsync("nothing cached");
var warm = await TimeAsync("all cached");
orchestrator.Change(3);
await redis.GetDatabase().KeyDeleteAsync("nodes"); // a minute later
var refreshed = await TimeAsync("3 of 40 changed");
await redis.DisposeAsync();
var without = await TimeAsync("without Redis");

Console.WriteLine($"cached {cold.Took / warm.Took:0} times as fast, refreshed {cold.Took / refreshed.Took:0} times; without Redis as with nothing cached: {without.Took / cold.Took:0.0} times as long");
return (cold.Asked, warm.Asked, refreshed.Asked, without.Shown) == (41, 0, 4, 40) ? 0 : 1;

async Task<(double Took, int Asked, int Shown)> TimeAsync(string what)
{
    var (before, watch) = (orchestrator.Asked, Stopwatch.StartNew());
    var shown = await page.ShowAsync();
    var (took, asked) = (watch.Elapsed.TotalMilliseconds, orchestrator.Asked - before);
    Console.WriteLine($"{what,-16} {took,7:0.0} ms, {shown} nodes, the orchestrator asked {asked} times");
    return (took, asked, shown);
}

/// <summary>Answers requests one at a time, each after ten milliseconds.</summary>
internal sealed class Orchestrator(int nodes)
{
    private readonly int[] _versions = [.. Enumerable.Repeat(Environment.TickCount, nodes)];

    public int Asked { get; private set; }

    public void Change(int count) => Enumerable.Range(0, count).ToList().ForEach(node => _versions[node]++);

    public async Task<string[]> ListAsync()
    {
        await AnswerAsync();
        return [.. _versions.Select((version, node) => $"node-{node}@{version}")];
    }

    public async Task<string> NodeAsync(string name)
    {
        await AnswerAsync();
        return $"{name}: 8 cores, ready";
    }

    private async Task AnswerAsync()
    {
        Asked++;
        await Task.Delay(10);
    }
}

internal sealed class Page(Orchestrator orchestrator, IDatabase cache)
{
    /// <summary>Returns the number of nodes on the page.</summary>
    public async Task<int> ShowAsync()
    {
        // A node's version is part of its key, so a changed node misses the cache, and its old entry expires.
        var names = await CachedAsync("nodes", TimeSpan.FromMinutes(1), async () => string.Join(' ', await orchestrator.ListAsync()));
        var known = await AskAsync(() => cache.StringGetAsync([.. names.Split(' ').Select(name => (RedisKey)$"node:{name}")])) ?? [];
        var shown = 0;
        foreach (var (name, index) in names.Split(' ').Select((name, index) => (name, index)))
        {
            var node = known.Length > index && known[index].HasValue
                ? known[index].ToString()
                : await CachedAsync($"node:{name}", TimeSpan.FromMinutes(5), () => orchestrator.NodeAsync(name));
            shown += node.EndsWith("ready", StringComparison.Ordinal) ? 1 : 0;
        }

        return shown;
    }

    private async Task<string> CachedAsync(string key, TimeSpan expiry, Func<Task<string>> load)
    {
        if (await AskAsync(() => cache.StringGetAsync(key)) is { HasValue: true } found)
            return found.ToString();
        var loaded = await load();
        await AskAsync(() => cache.StringSetAsync(key, loaded, expiry));
        return loaded;
    }

    /// <summary>Treats an unreachable cache as a miss.</summary>
    private static async Task<T?> AskAsync<T>(Func<Task<T>> ask)
    {
        try
        {
            return await ask();
        }
        catch (Exception e) when (e is RedisException or TimeoutException or ObjectDisposedException)
        {
            return default;
        }
    }
}
