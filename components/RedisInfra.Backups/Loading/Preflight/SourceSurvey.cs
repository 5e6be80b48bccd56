namespace RedisInfra.Backups;

/// <summary>Collects the key count, databases, sizes and sample values of a source, for the preflight checks of a restore or import.</summary>
internal sealed class SourceSurvey(TargetFacts target)
{
    private const int LargestSample = 1024 * 1024;

    private readonly Dictionary<ulong, RdbEntry> _samples = [];

    /// <summary>The number of keys, including expired keys.</summary>
    public long Keys { get; private set; }

    /// <summary>The databases with keys that have not expired.</summary>
    public SortedSet<int> Databases { get; } = [];

    public FunctionLibraries Libraries { get; } = new();

    public MemoryEstimate Memory { get; } = new(target);

    public SourceLifetime Lifetime { get; } = new();

    public StreamStates Streams { get; } = new();

    /// <summary>The size of the largest key or payload, in bytes.</summary>
    public long Largest { get; private set; }

    /// <summary>The smallest value of each encoding and of each module's data type.</summary>
    public IEnumerable<RdbEntry> Samples => _samples.Values;

    public void Add(RdbEntry entry, DateTimeOffset now)
    {
        if (entry.Key is null)
        {
            Libraries.Add(entry.Value);
            return;
        }

        if (RestoreMarker.Is(entry.Key))
            return;
        if (entry.EndsKey && !entry.IsSkipped)
            Keys++;
        var isLoaded = !entry.IsSkipped && !(entry.ExpiresAt <= now.ToUnixTimeMilliseconds());
        Memory.Add(entry, isLoaded);
        if (!isLoaded)
            return;
        BlockingValues.Refuse(entry, target);
        Lifetime.Add(entry);
        Databases.Add(entry.Database);
        Streams.Add(entry);
        Largest = Math.Max(Largest, Math.Max(entry.Key.Length, entry.LongestArgument));
        AddSample(entry);
    }

    private void AddSample(RdbEntry entry)
    {
        // A large sample of a built-in type would need memory beside the existing keys, and the RDB version shows that it is readable.
        if (entry.Type != RdbType.Module && entry.Value.Length > LargestSample)
            return;
        var kind = entry.Type == RdbType.Module ? entry.ModuleType : entry.Type;
        if (!_samples.TryGetValue(kind, out var sample) || entry.Value.Length < sample.Value.Length)
            _samples[kind] = entry;
    }
}
