using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Workloads;

/// <summary>Runs one workload with its own client and its simulated users.</summary>
internal sealed class RunningWorkload : IAsyncDisposable
{
    private const int Users = 8;

    /// <summary>The number of users if there is a throughput target. Thousands of operations per second need many concurrent requests.</summary>
    private const int ThroughputUsers = 64;

    /// <summary>The ratio of the offered load to the throughput target.</summary>
    private const double LoadFactor = 1.1;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(20);

    /// <summary>The resolution of timers.</summary>
    private static readonly TimeSpan s_tick = TimeSpan.FromMilliseconds(1);

    /// <summary>How long a user waits after a failure.</summary>
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(50);

    private readonly WorkloadKind _kind;
    private readonly WorkloadSettings _settings;
    private readonly WorkloadContext _context;
    private readonly Workload _workload;
    private readonly BackgroundTasks _running;
    private readonly long _began;

    private RunningWorkload(WorkloadKind kind, WorkloadSettings settings, WorkloadContext context, Workload workload)
    {
        (_kind, _settings, _context, _workload) = (kind, settings, context, workload);
        _began = context.Time.GetTimestamp();
        _running = new(Enumerable.Range(0, settings.Throughput is null ? Users : ThroughputUsers)
            .Select(number => (Func<CancellationToken, Task>)(stop => ActAsync(new(number), stop))));
    }

    public long Answered => _context.Meter.Answered;

    public long Failed => _context.Meter.Failed;

    /// <param name="run">The unique ID of this run.</param>
    public static async Task<RunningWorkload> BeginAsync(RunningDeployment deployment, WorkloadKind kind, WorkloadSettings settings, string run, TimeProvider time)
    {
        var client = await ApplicationClient.OpenAsync(deployment);
        try
        {
            var context = new WorkloadContext(client, $"redisinfra:workload:{run}:{WireName.Of(kind)}", new(time), time);
            var workload = Of(kind, context);
            await workload.PrepareAsync();
            return new(kind, settings, context, workload);
        }
        catch
        {
            client.Dispose();
            throw;
        }
    }

    /// <param name="disturbed">Whether a drill disturbed the deployment while the workload ran.</param>
    public async Task<WorkloadResult> EndAsync(bool disturbed)
    {
        await _running.StopAsync();
        var (meter, took) = (_context.Meter, _context.Time.GetElapsedTime(_began));
        var seen = new WorkloadResult
        {
            Name = WireName.Of(_kind),
            Status = VerificationStatus.Failed,
            Detail = "",
            Operations = meter.Answered,
            Failed = meter.Failed,
            Throughput = Math.Round(meter.Answered / took.TotalSeconds, 1),
            LatencyMs = meter.MillisecondsOf(99),
        };
        try
        {
            if (meter.Answered > 0)
                seen = await _workload.SettleAsync(seen);
            await _context.CleanAsync();
        }
        catch (Exception e) when (RedisFailure.Is(e))
        {
            return seen with { Detail = $"the workload's results can't be read: {RedisFailure.ReasonOf(e)}" };
        }

        var problems = new Targets(_settings, disturbed).Missed(seen, meter.Failures).ToList();
        if (problems.Count == 0)
            return seen with { Status = VerificationStatus.Passed };
        return seen with { Detail = $"{string.Join("; ", problems)} ({seen.Detail})" };
    }

    public async ValueTask DisposeAsync()
    {
        await _running.DisposeAsync();
        _context.Connection.Dispose();
    }

    private static Workload Of(WorkloadKind kind, WorkloadContext context) => kind switch
    {
        WorkloadKind.CacheAside => new CacheAsideWorkload(context),
        WorkloadKind.Session => new SessionWorkload(context),
        WorkloadKind.RateLimit => new RateLimitWorkload(context),
        WorkloadKind.Lock => new LockWorkload(context),
        WorkloadKind.Counter => new CounterWorkload(context),
        WorkloadKind.Leaderboard => new LeaderboardWorkload(context),
        WorkloadKind.Queue => new QueueWorkload(context),
        WorkloadKind.Pubsub => new PubsubWorkload(context),
        WorkloadKind.QueryCache => new QueryCacheWorkload(context),
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, message: null),
    };

    private async Task ActAsync(User user, CancellationToken stop)
    {
        for (; !stop.IsCancellationRequested; user.Acts++)
        {
            try
            {
                await _workload.ActAsync(user);
                await PauseAsync(user);
            }
            catch (Exception e) when (RedisFailure.Is(e, CancellationToken.None))
            {
                _context.Meter.Fail(RedisFailure.WordOf(e));
                await Task.Delay(s_retryDelay, _context.Time, CancellationToken.None);
            }
        }
    }

    /// <summary>
    /// Paces a user. With a throughput target, a user waits only when ahead of schedule, so latency is measured at the target load and not at the
    /// maximum.
    /// </summary>
    private async Task PauseAsync(User user)
    {
        if (_settings.Throughput is not { } target)
        {
            await Pace.PauseAsync(s_pause, _context.Time);
            return;
        }

        var nextActionAt = TimeSpan.FromSeconds((user.Acts + 1) * ThroughputUsers / (target * LoadFactor));
        var early = nextActionAt - _context.Time.GetElapsedTime(_began);
        if (early >= s_tick)
            await Task.Delay(early, _context.Time, CancellationToken.None);
    }
}
