namespace RedisInfra.DayTwo;

/// <summary>The keys that share one hash tag, and so one slot.</summary>
internal sealed record TagUsage(string Tag, int Slot, long Keys, long Bytes);
