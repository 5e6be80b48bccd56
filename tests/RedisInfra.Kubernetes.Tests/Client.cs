using System.Globalization;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>An application in the cluster. It knows only Services and the application's password.</summary>
internal sealed class Client(Cluster cluster)
{
    /// <summary>Keeps this client's keys apart from those that an earlier test wrote to the same deployment.</summary>
    private readonly string _prefix = $"key-{Guid.NewGuid():N}-";

    /// <summary>The least value that each key must have, given the acknowledged writes.</summary>
    private readonly Dictionary<string, int> _written = new(StringComparer.Ordinal);

    public string Password { get; } = (string)cluster.Manifests.Named("Secret", "data-auth")["stringData"]!["redis-password"]!;

    /// <summary>Writes a key for each number, and retries until all writes are acknowledged.</summary>
    public async Task WriteAsync(int from, int to)
    {
        var keys = Enumerable.Range(from, to - from + 1).Select(i => string.Create(CultureInfo.InvariantCulture, $"{_prefix}{i}")).ToList();
        await Poll.UntilAsync(60, () => ForEachKeyAsync("SET %s 1", keys), replies => replies.Split('\n').Count(reply => reply == "OK") == keys.Count);
        foreach (var key in keys)
            _written[key] = 1;
    }

    /// <summary>Increments counters about a hundred times a second during the work, and returns how many writes were acknowledged.</summary>
    public async Task<int> WriteWhileAsync(Func<Task> work)
    {
        // One redis-cli sends twenty writes, because a process for each write would keep a core busy.
        var loop = $"""
            i=1000
            while [ ! -e "/tmp/$3stop" ]; do
              i=$((i + 1))
              host=$1
              [ -n "$host" ] || host=$(timeout 1 {cluster.Cli} --no-auth-warning -h "$2" -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME mymaster 2>/dev/null | head -n 1)
              count=$(timeout 2 {cluster.Cli} -c --no-auth-warning -h "$host" -r 20 -i 0.01 INCR "$3$i" 2>&1 | grep -cx '[0-9][0-9]*')
              if [ "$count" -gt 0 ]; then echo "$3$i $count"; else sleep 0.05; fi
            done
            """;
        var (direct, sentinel) = HasSentinels ? ("", Host("data-sentinel")) : (await PrimaryAsync(), "");
        var writing = RunAsync("sh", "-c", loop, "writer", direct, sentinel, _prefix);
        try
        {
            await work();
        }
        finally
        {
            await RunAsync("touch", $"/tmp/{_prefix}stop");
        }

        var counters = (await writing).Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' ')).ToList();
        foreach (var counter in counters)
            _written[counter[0]] = int.Parse(counter[1], CultureInfo.InvariantCulture);
        return counters.Sum(counter => _written[counter[0]]);
    }

    /// <summary>Asserts that no acknowledged write was lost.</summary>
    public async Task HasAllAsync()
    {
        Assert.NotEmpty(_written);
        // Unlike GET, this prints a line for a missing key too.
        var replies = await ForEachKeyAsync("INCRBY %s 0", _written.Keys);
        var values = replies.Split('\n').Where(line => !line.StartsWith("-> Redirected", StringComparison.Ordinal)).ToList();
        Assert.True(values.Count == _written.Count, replies);
        Assert.All(_written.Zip(values), pair => Assert.True(
            int.TryParse(pair.Second, CultureInfo.InvariantCulture, out var value) && value >= pair.First.Value, $"{pair.First} is {pair.Second}"));
    }

    /// <summary>Where a client of this topology writes.</summary>
    public async Task<string> PrimaryAsync()
    {
        if (!HasSentinels)
            return Has("data-primary") ? Host("data-primary") : Host("data-seed");
        var answer = await AskAsync(Host("data-sentinel"), 26379, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster");
        return answer.Split('\n')[0];
    }

    /// <summary>The pod that the sentinels name as the primary.</summary>
    public async Task<Pod> PrimaryPodAsync() => cluster[(await PrimaryAsync()).Split('.')[0]];

    public Task<string> AskAsync(string host, params string[] command) => AskAsync(host, 6379, command);

    private Task<string> AskAsync(string host, int port, params string[] command) => RunAsync(
        ["timeout", "10", .. cluster.Cli.Split(' '), "-c", "--no-auth-warning", "-h", host, "-p", port.ToString(CultureInfo.InvariantCulture), .. command]);

    /// <summary>Sends a command for each key to the primary, through one redis-cli.</summary>
    private async Task<string> ForEachKeyAsync(string format, IEnumerable<string> keys) => await RunAsync(
        ["sh", "-c", $"printf '{format}\\n' \"$@\" | timeout 30 {cluster.Cli} -c --no-auth-warning -h \"$0\"", await PrimaryAsync(), .. keys]);

    private async Task<string> RunAsync(params string[] command) => (await cluster.Observer!.ExecAsync(["env", $"REDISCLI_AUTH={Password}", .. command])).Output;

    private bool HasSentinels => Has("data-sentinel");

    private bool Has(string service) => cluster.Manifests.Of("Service").Any(s => Manifests.NameOf(s) == service);

    private static string Host(string service) => $"{service}.shop.svc.cluster.local";
}
