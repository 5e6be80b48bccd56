using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds keys that expire together. Keys that expire at the pace at which they are written are healthy.</summary>
internal static class ExpiryFindings
{
    private const string Advice =
        "If this is a cache, add a random part to each TTL, so that its source does not get all the misses at once";

    private const long SomeKeys = 1000;
    private const long ManyKeys = 10_000;
    private const long VeryManyKeys = 100_000;
    private const double LargeShare = 0.2;
    private const double SimilarRate = 0.25;
    private const double Half = 0.5;
    private const int SteadyNeighbours = 2;
    private const int ManyReadsPerSecond = 50;

    // This includes the two periods on each side.
    private static readonly TimeSpan s_neighbourhood = TimeSpan.FromSeconds(75);

    private static readonly string[] s_ttlCommands =
        ["SET", "SETEX", "PSETEX", "GETEX", "EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT"];

    public static IEnumerable<Finding> FindPast(FindingContext context)
    {
        var bursts = context.Latest(context.Evidence.Counters.Where(period => IsBurst(context, period)), period => period.To);
        if (bursts.Count == 0)
            yield break;
        var nodes = bursts.Select(burst => burst.Node).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToList();
        var missing = bursts.SelectMany(burst => PeriodsThatMiss(context, burst)).ToList();
        var worst = missing.MaxBy(period => (double)period.Misses / period.Reads);
        var effect = worst is null ? "" : $", and the hit rate fell to {Percent((double)worst.Hits / worst.Reads)}";
        var summary = $"{Number(bursts.Sum(burst => burst.ExpiredKeys))} keys expired together on {string.Join(", ", nodes)}{effect}";
        yield return new(Severity.Warning, "mass-expiry", summary)
        {
            Evidence = [Span(bursts[0].From, bursts[^1])],
            Advice = Advice,
            Next = context.Ask(nodes[0], "INFO stats keyspace"),
            LastSeen = bursts.Concat(missing).Max(period => period.To),
            Harm = worst is null ? Harm.None : Harm.Delay,
            Explains = other => other.Key is "expire-cycle",
        };
    }

    public static IEnumerable<Finding> FindComing(FindingContext context)
    {
        if (context.Evidence.Keys is not { ExpiryPeak: { Keys: >= ManyKeys } peak } keys || !IsLarge(peak.Keys, keys.Keys))
            yield break;

        // With short TTLs, what was written in the last seconds always expires together.
        var writeRate = context.Evidence.Nodes
            .Where(node => node.IsPrimary)
            .Sum(node => s_ttlCommands.Sum(command => node.CommandRates.GetValueOrDefault(command)));
        var isSteady = writeRate * ExpiryPeak.Seconds >= SimilarRate * peak.Keys;
        if (isSteady)
            yield break;

        var mayBeRenewed = writeRate * peak.InSeconds >= SimilarRate * peak.Keys;
        var isRead = context.Evidence.Counters.Any(period => period.IsObserved && period.Hits >= ManyReadsPerSecond * period.Seconds);
        var isImminent = peak.InSeconds <= Recency.Recent.TotalSeconds && peak.Keys >= VeryManyKeys;
        var at = Time(context.Now.AddSeconds(Math.Min(peak.InSeconds, int.MaxValue)));
        yield return new(Severity.Warning, "mass-expiry", $"about {Number(peak.Keys)} keys will expire together, around {at}")
        {
            Evidence = [$"they are {Percent((double)peak.Keys / keys.Keys)} of all keys, and one of them is {peak.Example}"],
            Advice = Advice,
            Next = FindingContext.Explain("mass-expiry"),
            Harm = isImminent && isRead && !mayBeRenewed ? Harm.Risk : Harm.None,
        };
    }

    private static bool IsLarge(long keys, long allKeys) => keys >= VeryManyKeys || keys >= LargeShare * allKeys;

    private static bool IsBurst(FindingContext context, CounterPeriod period)
    {
        if (period.ExpiredKeys < SomeKeys || context.ActivityOf(period.Node) is not { IsPrimary: true } node)
            return false;
        var neighbours = context.Evidence.Counters
            .Where(other => other != period && other.Node == period.Node && (other.To - period.To).Duration() <= s_neighbourhood)
            .ToList();

        // A server takes minutes to delete millions of keys, so the observation sees only a part of them.
        if (period.IsObserved)
            return IsShrinking(period, node) && IsLarge(period.ExpiredKeys + neighbours.Sum(other => other.ExpiredKeys), node.Keys);

        var similar = neighbours.FindAll(other => RateOf(other) >= SimilarRate * RateOf(period));
        var isSteady = similar.Find(other => other.IsObserved) is { } observed
            ? !IsShrinking(observed, node)
            : similar.Count >= SteadyNeighbours;
        return !isSteady && IsLarge(period.ExpiredKeys, node.Keys);
    }

    private static double RateOf(CounterPeriod period) => period.ExpiredKeys / period.Seconds;

    private static bool IsShrinking(CounterPeriod observed, NodeActivity node) =>
        observed.KeysBefore.Values.Sum() - node.Keys >= Half * observed.ExpiredKeys;

    /// <summary>Returns the periods during and after a burst in which clients missed its keys.</summary>
    private static IEnumerable<CounterPeriod> PeriodsThatMiss(FindingContext context, CounterPeriod burst)
    {
        // A cache that is filled again at once has a short dip of its hit rate, but one miss for each key.
        var isRefilled = context.ActivityOf(burst.Node)!.Keys >= Half * burst.ExpiredKeys;
        return context.Evidence.Counters
            .Where(period => period.Node == burst.Node && period.To >= burst.To && period.From - burst.To <= Recency.Ongoing)
            .Where(period => KeyLossFindings.MostReadsMiss(period)
                || (period == burst && isRefilled && period.Misses >= Half * burst.ExpiredKeys));
    }
}
