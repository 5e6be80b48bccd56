namespace RedisInfra.Backups;

/// <summary>A backup, a file or a server to load keys from. It is read once to check it, and again to write its keys.</summary>
internal interface IKeySource
{
    /// <summary>Identifies the source, so that an interrupted run can be recognized. Unless the source is live, this needs a complete read.</summary>
    string Name { get; }

    /// <summary>Whether the source may have other keys in a later run.</summary>
    bool IsLive { get; }

    /// <summary>The source's server version, memory use and other facts. Known after the first complete read.</summary>
    SourceFacts Facts { get; }

    /// <summary>Returns the keys and function libraries, which are the same on every call.</summary>
    /// <param name="now">The deployment's clock, for a source that reports the time left until a key expires.</param>
    IAsyncEnumerable<RdbEntry> ReadAsync(Func<DateTimeOffset> now, CancellationToken stop);
}
