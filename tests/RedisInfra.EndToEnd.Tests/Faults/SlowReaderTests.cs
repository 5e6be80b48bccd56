using System.Globalization;
using System.Net.Sockets;
using System.Text;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Clients that do not read their replies are disconnected before a cache evicts its keys.</summary>
public sealed class SlowReaderTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Slow_readers_cost_a_cache_no_keys()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: standalone }", "memory: { limit: 128Mi, policy: allkeys-lru }"));
        await project.Up();
        Task<string> Ask(params string[] command) => project.RedisCli("cache-node-0", "cache", command);
        await Ask("EVAL", "for i = 1, 20000 do redis.call('set', 'k' .. i, string.rep('x', 1000)) end redis.call('hset', 'h', 'f', string.rep('y', 500000))", "0");
        var password = (await File.ReadAllTextAsync(project.DeploymentPath("cache", "cache-node-0/secrets/operator"))).Trim();

        // One long pipeline, one huge reply, and many clients that each stay below their own limit.
        static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));
        string[] requests = [Repeat("HGET h f\r\n", 400), $"HMGET h{Repeat(" f", 400)}\r\n", .. Enumerable.Repeat(Repeat("HGET h f\r\n", 30), 20)];
        var readers = new List<TcpClient>();
        try
        {
            foreach (var request in requests)
            {
                readers.Add(new("127.0.0.1", 12100));
                await readers[^1].GetStream().WriteAsync(Encoding.ASCII.GetBytes($"AUTH operator {password}\r\nINCR readers\r\n{request}"));
            }

            await Eventually.TrueAsync(async () => await Ask("GET", "readers") == "22");
            Assert.Equal(("OK", "20003"), (await Ask("SET", "other", "1"), await Ask("DBSIZE")));
            var peak = (await Ask("INFO", "memory")).Split("used_memory_peak:")[1].Split('\r')[0];
            Assert.InRange(long.Parse(peak, CultureInfo.InvariantCulture), 0, 128 * 1024 * 1024);
        }
        finally
        {
            readers.ForEach(reader => reader.Dispose());
        }
    }
}
