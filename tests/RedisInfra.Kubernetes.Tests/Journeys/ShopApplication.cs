namespace RedisInfra.Kubernetes.Tests;

/// <summary>The journey's judge: a client in a pod that shares no code with RedisInfra, and keeps its first password.</summary>
internal sealed class ShopApplication(TestClient client, Variant variant)
{
    // A megabyte that does not compress. One script for all the data could outlast the detection time.
    private const string AppendOrders = """
        for i = 1, 10 do
          local parts, order = {}, redis.call('llen', KEYS[1])
          for j = 1, 2500 do parts[j] = redis.sha1hex(KEYS[1] .. order .. ':' .. j) end
          redis.call('rpush', KEYS[1], table.concat(parts))
        end
        """;

    private const string Checksum = """
        local sum, count = '', redis.call('llen', KEYS[1])
        for i = 0, count - 1 do sum = redis.sha1hex(sum .. redis.call('lindex', KEYS[1], i)) end
        return count .. ' ' .. sum
        """;

    /// <summary>One list in each third of the slots.</summary>
    private static readonly string[] s_lists = ["orders{b}", "orders{c}", "orders{a}"];

    private List<string> _checksums = [];
    private int _ordersPerList;

    public string Pod => client.Pod;

    /// <summary>Stores 60 MB.</summary>
    public Task StoreOrdersAsync() => AppendOrdersAsync(megabytesPerList: 20);

    /// <summary>Stores 3 MB more.</summary>
    public Task AddOrdersAsync() => AppendOrdersAsync(megabytesPerList: 1);

    public async Task AssertHasAllOrdersAsync() => Assert.Equal(_checksums, await AskForEachListAsync("EVAL", Checksum, "1"));

    public async Task DeleteOrdersAsync() => Assert.Equal(["1", "1", "1"], await AskForEachListAsync("DEL"));

    public async Task<long> MaxMemoryAsync()
    {
        var lines = (await client.AskAsync(await client.PrimaryHostAsync(), "INFO", "memory")).Split('\n');
        return long.Parse(lines.Single(line => line.StartsWith("maxmemory:", StringComparison.Ordinal)).Split(':')[1]);
    }

    /// <summary>Writes to the address in <c>REDIS_URL</c> during the work, and then checks the orders.</summary>
    public async Task<WriteReport> WriteWhileAsync(Func<Task> work)
    {
        var writes = await client.WriteWhileAsync(work, variant.HasPrimaryService ? "sessions-primary" : null);
        await AssertHasAllOrdersAsync();
        return writes;
    }

    private async Task AppendOrdersAsync(int megabytesPerList)
    {
        await AskForEachListAsync("-r", $"{megabytesPerList}", "EVAL", AppendOrders, "1");
        _ordersPerList += 10 * megabytesPerList;
        _checksums = await AskForEachListAsync("EVAL", Checksum, "1");
        Assert.All(_checksums, checksum => Assert.StartsWith($"{_ordersPerList} ", checksum, StringComparison.Ordinal));
    }

    private async Task<List<string>> AskForEachListAsync(params string[] command)
    {
        var host = await client.PrimaryHostAsync();
        var replies = new List<string>();
        foreach (var list in s_lists)
            replies.Add(await client.AskAsync(host, [.. command, list]));
        return replies;
    }
}
