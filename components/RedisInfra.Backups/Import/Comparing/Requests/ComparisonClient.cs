using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Sends <see cref="ComparisonRequest"/>s to an import that runs in another process.</summary>
internal sealed class ComparisonClient(ComparedSides sides)
{
    private const int KeysPerRequest = 2000;

    /// <summary>An import answers only after its own comparison, and may have to read a large key in parts.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromSeconds(1);

    private bool _hasGivenUp;

    private IConnectionMultiplexer Client => sides.Writer.WithoutRetries(database: 0).Multiplexer;

    /// <summary>Returns the keys that an import has compared, each with its finding or null. Returns none if no import follows this source.</summary>
    public async Task<List<(DatabaseKey Key, string? Finding)>> AskAsync(DatabaseKey[] keys, CancellationToken stop)
    {
        var answers = new List<(DatabaseKey Key, string? Finding)>();
        try
        {
            foreach (var batch in keys.Chunk(KeysPerRequest))
            {
                if (_hasGivenUp || !await IsImportListeningAsync())
                    break;
                var findings = await RequestAsync(batch, stop);
                _hasGivenUp = findings is null;
                answers.AddRange(batch.Zip(findings ?? []));
            }
        }
        catch (Exception e) when (RedisFailure.Is(e, stop))
        {
            // The caller compares the remaining keys by itself.
        }

        return answers;
    }

    // A cluster's node counts only its own subscribers.
    private async Task<bool> IsImportListeningAsync()
    {
        var servers = Client.GetServers().Where(server => server.IsConnected);
        var counts = await Task.WhenAll(servers.Select(server => server.SubscriptionSubscriberCountAsync(ComparisonRequest.Channel)));
        return counts.Sum() > 0;
    }

    private async Task<string?[]?> RequestAsync(DatabaseKey[] keys, CancellationToken stop)
    {
        var request = new ComparisonRequest(
            Guid.NewGuid(), await ComparisonRequest.IdentifyAsync(sides.Source), [.. keys.Select(key => new ComparisonRequest.Key(key.Database, key.Name!))]);
        var subscriber = Client.GetSubscriber();
        var answer = new TaskCompletionSource<RedisValue>(TaskCreationOptions.RunContinuationsAsynchronously);
        await subscriber.SubscribeAsync(request.AnswerChannel(), (_, message) => answer.TrySetResult(message));
        try
        {
            await subscriber.PublishAsync(ComparisonRequest.Channel, request.Format(), CommandFlags.DemandMaster);
            for (var check = 0; check < s_timeout / s_checkInterval; check++)
            {
                await Task.WhenAny(answer.Task, Task.Delay(s_checkInterval, sides.Time, stop));
                stop.ThrowIfCancellationRequested();
                if (answer.Task.IsCompleted)
                    return request.ParseAnswer(await answer.Task);
                if (!await IsImportListeningAsync())
                    break;
            }

            return null;
        }
        finally
        {
            await subscriber.UnsubscribeAsync(request.AnswerChannel(), flags: CommandFlags.FireAndForget);
        }
    }
}
