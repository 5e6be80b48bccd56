namespace RedisInfra.Backups;

/// <summary>Finds when the last of a source's keys expires. From then on, loading the source adds nothing.</summary>
internal sealed class SourceLifetime
{
    private long _endsAt = long.MinValue;

    public void Add(RdbEntry entry)
    {
        var keyEndsAt = entry.ExpiresAt ?? long.MaxValue;
        if (keyEndsAt <= _endsAt)
            return;
        // A hash ends with its last field, and a set with its last member.
        var fieldsEndAt = entry.HasFieldTtls || entry.HasMemberTtls
            ? HashField.Read(entry.Value).Select(field => field.ExpiresAt ?? long.MaxValue).DefaultIfEmpty(long.MinValue).Max()
            : long.MaxValue;
        _endsAt = Math.Max(_endsAt, Math.Min(keyEndsAt, fieldsEndAt));
    }

    /// <summary>Returns true also for a source without keys.</summary>
    public bool HasEnded(DateTimeOffset now) => _endsAt <= now.ToUnixTimeMilliseconds();
}
