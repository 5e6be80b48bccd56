using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Samples a source's connections in the background, so that an import does not end while a writer is connected.</summary>
internal sealed class WriterWatch(SourceDeployment source, TimeProvider time) : IAsyncDisposable
{
    private const int MaxListed = 10;

    /// <summary><c>CLIENT LIST</c> blocks the server for longer with each connection, so a long list is read less often.</summary>
    private const int ListBytesPerSecond = 250_000;

    private static readonly TimeSpan s_shortestInterval = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, PrimaryWriters> _primaries = new(StringComparer.Ordinal);
    private readonly PeriodicTimer _timer = new(s_shortestInterval, time);
    private Task _watching = Task.CompletedTask;
    private volatile Sample _latest = new(time.GetTimestamp(), Obstacle: null);

    /// <exception cref="BackupException">The source refuses to list its clients.</exception>
    /// <exception cref="IOException">The source did not answer.</exception>
    public static Task<WriterWatch> StartAsync(SourceDeployment source, TimeProvider time) => KeyScan.AskSourceAsync(async () =>
    {
        var watch = new WriterWatch(source, time);
        try
        {
            await watch.SampleAsync();
        }
        catch (Exception e)
        {
            await watch.DisposeAsync();
            if (e is RedisServerException && !KeyWriter.IsTransient(e))
            {
                var finding = $"refuses CLIENT LIST ({RedisFailure.ReasonOf(e)}), so the import could end while an idle application is still connected";
                throw new Omission(DataParts.LateWrites, finding, "Allow `+client|list` for this user", "[writers-unknown]").Refusal($"{source.Settings}");
            }

            throw;
        }

        watch._watching = watch.WatchAsync();
        return watch;
    });

    /// <summary>Returns whether a sample from after a moment has found no writer.</summary>
    public bool HasNoWriterSince(long timestamp) => _latest is { Obstacle: null } sample && sample.BegunAt > timestamp;

    /// <summary>Says what the import must wait for, or returns null.</summary>
    public string? DescribeObstacle() => _latest.Obstacle;

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _watching;
    }

    private static string Describe(ConnectedClient client)
    {
        (string Name, string Value)[] fields = [("name", client.Name), ("user", client.User), ("lib-name", client.Library), ("cmd", client.Command)];
        var known = fields.Where(field => field.Value is not "").Select(field => $" {field.Name}={field.Value}");
        return $"{client.Address} (id={client.Id}{string.Concat(known)})";
    }

    private async Task WatchAsync()
    {
        while (await _timer.WaitForNextTickAsync(CancellationToken.None))
        {
            try
            {
                await SampleAsync();
            }
            catch (Exception e) when (RedisFailure.Is(e))
            {
                _latest = _latest with { Obstacle = $"the source to list its clients: {RedisFailure.ReasonOf(e)}" };
            }
        }
    }

    private async Task SampleAsync()
    {
        var begunAt = time.GetTimestamp();
        var samples = await Task.WhenAll(source.Primaries.Select(ReadAsync));
        var elapsed = time.GetElapsedTime(_latest.BegunAt);
        var writers = samples.SelectMany(sample => WritersOf(sample.Primary).Observe(sample.Info, sample.Clients, elapsed)).ToList();
        var listed = ShortList.OfFirst([.. writers.Take(MaxListed).Select(Describe)], writers.Count);
        _latest = new(begunAt, writers.Count == 0
            ? null
            : $"{writers.Count} connections to the source to close, because they may write again: {listed}. "
                + "Stop their applications, or close a forgotten connection with CLIENT KILL ID");
        _timer.Period = s_shortestInterval * (1 + (samples.Max(sample => sample.Clients.Length) / ListBytesPerSecond));
    }

    private static async Task<(IServer Primary, InfoReply Info, string Clients)> ReadAsync(IServer primary) =>
        (primary, await KeyScan.InfoAsync(primary), (string?)await primary.ExecuteAsync("CLIENT", "LIST") ?? "");

    private PrimaryWriters WritersOf(IServer primary)
    {
        var address = $"{primary.EndPoint}";
        return _primaries.TryGetValue(address, out var writers) ? writers : _primaries[address] = new(source.Settings.Database);
    }

    /// <param name="Obstacle">Completes the words "waiting for". Null if no writer is connected.</param>
    private sealed record Sample(long BegunAt, string? Obstacle);
}
