namespace RedisInfra.Verification.Tests;

/// <summary>Tests the order of detection and promotion that a drill reports.</summary>
public sealed class FailoverWatchTests
{
    [Fact]
    public async Task A_primary_that_is_declared_down_after_the_promotion_has_no_detection_time()
    {
        var nodes = Deployments.Healthy();
        var shard = (await Shard.FindAsync(Deployments.Sentinel, nodes))[0];
        nodes.Answer("d-1 INFO replication", Deployments.PrimaryInfo);
        var (asked, isDown) = (new TaskCompletionSource(), new TaskCompletionSource<bool>());
        Task<bool> HasDetectedAsync()
        {
            asked.SetResult();
            return isDown.Task;
        }

        var watch = new FailoverWatch(Deployments.Context(Deployments.Sentinel, nodes), shard, [HasDetectedAsync], hasRestarted: null, TimeProvider.System);
        await using (watch)
        {
            await Eventually.TrueAsync(() => Task.FromResult(asked.Task.IsCompleted && watch.Promoted is not null));
            isDown.SetResult(true);
        }

        Assert.Null(watch.Detected);
    }
}
