using System.Globalization;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Workloads;

/// <summary>
/// Makes users compete for one lock. Some sleep until their lease expires and another user holds the lock. The fencing token then exposes their
/// late work, and their release must not delete the new holder's lock.
/// </summary>
internal sealed class LockWorkload(WorkloadContext context) : Workload(context)
{
    private const int OversleepEvery = 50;

    private const string Release = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";

    private static readonly TimeSpan s_lease = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_work = TimeSpan.FromMilliseconds(2);

    private readonly Lock _stateLock = new();
    private readonly LockHolders _holders = new();
    private long _highestToken;
    private long _overlaps;
    private long _expiredHolders;
    private long _acquisitions;

    // The hash tag keeps the lock and its fencing counter on one cluster node.
    private string Key => Name("{lock}");

    public override async Task ActAsync(User user)
    {
        var token = string.Create(CultureInfo.InvariantCulture, $"{user.Number}-{user.Acts}");
        var ends = Time.GetTimestamp() + (long)(s_lease.TotalSeconds * Time.TimestampFrequency);
        if (!await Meter.TimeAsync(() => Database.StringSetAsync(Key, token, s_lease, When.NotExists)))
            return;
        var lease = new Lease(await Database.StringIncrementAsync(Name("{lock}:number")), ends);
        Begin(lease);
        await Task.Delay(lease.Number % OversleepEvery == 0 ? s_lease + s_work : s_work, Time);
        Work(lease);
        lease.Ended = true;
        await Database.ScriptEvaluateAsync(Release, [Key], [token]);
    }

    public override async Task<WorkloadResult> SettleAsync(WorkloadResult seen)
    {
        await RetryQueryAsync(() => Database.KeyExpireAsync(Name("{lock}:number"), LeftoverTtl));
        return seen with { Excess = _overlaps, Detail = $"acquired {_acquisitions} times; fencing tokens exposed {_expiredHolders} expired holders" };
    }

    /// <summary>Records a new holder, and counts a violation for each other holder whose lease is still valid.</summary>
    private void Begin(Lease lease)
    {
        lock (_stateLock)
        {
            _overlaps += _holders.Add(lease, Time.GetTimestamp());
            _acquisitions++;
        }
    }

    private void Work(Lease lease)
    {
        lock (_stateLock)
        {
            if (lease.Number < _highestToken)
                _expiredHolders++;
            _highestToken = Math.Max(_highestToken, lease.Number);
        }
    }
}
