using System.Threading.Channels;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Answers <see cref="ComparisonRequest"/>s within an import. A request that cannot be answered does not stop the import.</summary>
internal sealed class ComparisonService : IAsyncDisposable
{
    /// <summary>Each comparison waits for one answer at a time.</summary>
    private const int MaxWaiting = 16;

    private readonly Channel<RedisValue> _waiting = Channel.CreateBounded<RedisValue>(MaxWaiting);
    private readonly ComparedSides _sides;
    private readonly ISubscriber _subscriber;

    private ComparisonService(ComparedSides sides) =>
        (_sides, _subscriber) = (sides, sides.Writer.WithoutRetries(database: 0).Multiplexer.GetSubscriber());

    public static async Task<ComparisonService> StartAsync(ComparedSides sides)
    {
        var service = new ComparisonService(sides);
        await TryAsync(() => service._subscriber.SubscribeAsync(ComparisonRequest.Channel, (_, message) => service._waiting.Writer.TryWrite(message)));
        return service;
    }

    /// <summary>Answers the oldest request, if there is one. The import must not follow meanwhile.</summary>
    public async Task AnswerAsync(CancellationToken stop)
    {
        if (!_waiting.Reader.TryRead(out var message) || ComparisonRequest.Parse(message) is not { } request)
            return;
        var answer = ComparisonRequest.FormatAnswer(await CompareAsync(request, stop));
        await TryAsync(() => _subscriber.PublishAsync(request.AnswerChannel(), answer, CommandFlags.DemandMaster));
    }

    // This runs during a cut-over's pause, so it does not wait for the reply.
    public async ValueTask DisposeAsync() =>
        await TryAsync(() => _subscriber.UnsubscribeAsync(ComparisonRequest.Channel, flags: CommandFlags.FireAndForget));

    private static async Task TryAsync(Func<Task> command)
    {
        try
        {
            await command();
        }
        catch (Exception e) when (RedisFailure.Is(e))
        {
            // A comparison that gets no answer reads the keys by itself.
        }
    }

    private async Task<string?[]?> CompareAsync(ComparisonRequest request, CancellationToken stop)
    {
        try
        {
            if (request.Source != await ComparisonRequest.IdentifyAsync(_sides.Source))
                return null;
            var keys = Array.ConvertAll(request.Keys, key => new DatabaseKey(key.Database, key.Name));
            var findings = new Dictionary<DatabaseKey, string>();
            using var comparer = KeyComparer.For(_sides, (key, finding) => findings[key] = finding);
            await comparer.CompareAsync(keys, stop);
            await comparer.FinishAsync(stop);
            return Array.ConvertAll(keys, findings.GetValueOrDefault);
        }
        catch (Exception e) when (e is (IOException and not HistoryLostException) or InvalidDataException or NotSupportedException)
        {
            // If the source has failed, the import's next round finds that too.
            return null;
        }
    }
}
