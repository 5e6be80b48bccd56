using System.Collections.Immutable;

namespace RedisInfra.Backups;

/// <summary>Stores files under slash-separated names. Failures are thrown as <see cref="BackupException"/>.</summary>
internal interface IBackupStore
{
    /// <summary>The store's location, for display.</summary>
    string Address { get; }

    /// <summary>Writes a file, which becomes visible only when it is complete.</summary>
    Task WriteAsync(string name, Stream content, CancellationToken stop);

    Task<Stream> ReadAsync(string name, CancellationToken stop);

    /// <summary>Lists all files under a path, including those left by interrupted writes.</summary>
    Task<ImmutableArray<string>> ListAsync(string path, CancellationToken stop);

    Task DeleteAsync(string name, CancellationToken stop);

    /// <summary>Returns whether the exception is this store's failure in the middle of a file.</summary>
    bool IsReadFailure(Exception e) => e is IOException;
}
