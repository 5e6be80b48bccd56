using System.Diagnostics;
using System.Globalization;
using System.Runtime.Versioning;
using StackExchange.Redis;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>One local deployment named <c>cache</c> that the Pulumi CLI deployed, with keys that every later update must keep.</summary>
[UnsupportedOSPlatform("windows")]
internal sealed class LocalCache(PulumiStack stack) : IAsyncDisposable
{
    public const int KeyCount = 5000;

    public const string Standalone = "{ kind: standalone }";

    private static readonly string[] s_keys = [.. Enumerable.Range(0, KeyCount).Select(n => string.Create(CultureInfo.InvariantCulture, $"key:{n}"))];

    public PulumiStack Stack => stack;

    public Checkout Checkout => stack.Checkout;

    /// <summary>Builds a stack file.</summary>
    /// <param name="settings">Further settings of the deployment, one line each.</param>
    public static string File(string topology, params string[] settings) => Checkout.Cache(topology, string.Join("\n      ", settings));

    /// <summary>Deploys the stack file and writes the keys as an application would.</summary>
    public static async Task<LocalCache> Deploy(string file)
    {
        var cache = new LocalCache(await PulumiStack.Init(file));
        await cache.Stack.Up();
        await using var connection = await cache.Connect();
        await Task.WhenAll(s_keys.Select(key => connection.GetDatabase().StringSetAsync(key, key)));
        return cache;
    }

    /// <summary>Applies a stack file in one update, and reads all keys back.</summary>
    public async Task Change(string file)
    {
        stack.WriteStack(file);
        await stack.Up();
        await HasAllKeys();
    }

    /// <summary>Connects with the stack's current outputs, so stale outputs fail too.</summary>
    public async Task HasAllKeys()
    {
        await using var connection = await Connect();
        Assert.Equal(s_keys, await Task.WhenAll(s_keys.Select(async key => (string?)await connection.GetDatabase().StringGetAsync(key))));
    }

    /// <summary>The names of the nodes that have a directory.</summary>
    public string[] NodeDirectories() =>
        [.. Directory.GetDirectories(Checkout.Home("cache", ""), "cache-*").Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    public Task<string> Ask(string node, params string[] command) => Checkout.Ask(node, "cache", command);

    /// <summary>Kills a node's server, and waits until it is gone.</summary>
    public async Task Kill(string node)
    {
        var pid = int.Parse(await System.IO.File.ReadAllTextAsync(Path.Combine(Checkout.Home("cache", node), "run", "pid")), CultureInfo.InvariantCulture);
        using var server = Process.GetProcessById(pid);
        server.Kill();
        await Eventually.TrueAsync(() => !Checkout.ServerIds().Contains(pid));
    }

    public ValueTask DisposeAsync() => stack.DisposeAsync();

    private async Task<ConnectionMultiplexer> Connect() => await Application.ConnectAsync((await stack.Outputs())["deployments"]!["cache"]!);
}
