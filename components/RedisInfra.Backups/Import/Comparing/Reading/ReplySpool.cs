using RedisInfra.Client;

namespace RedisInfra.Backups;

/// <summary>
/// Limits the memory that the replies of one batch take, and keeps the rest in a temporary file. A size cannot be known beforehand, because
/// <c>MEMORY USAGE</c> only samples a collection. Threads may share it.
/// </summary>
internal sealed class ReplySpool : IDisposable
{
    public const long LongestInMemory = 4 * 1024 * 1024;

    private const long MemoryBytes = 24 * 1024 * 1024;

    /// <summary>A string of this length takes no more memory than its place in the file would.</summary>
    private const long NeverSpooled = 128;

    private readonly Lazy<FileStream> _file = new(SpoolFile.Create);
    private long _offeredBytes;
    private long _spooledBytes;

    /// <inheritdoc cref="RespReader.Divert"/>
    public IBulkSink? Divert(long length)
    {
        var fitsMemory = length <= NeverSpooled || (length <= LongestInMemory && Interlocked.Add(ref _offeredBytes, length) <= MemoryBytes);
        return fitsMemory ? null : new SpooledBytes(_file.Value.SafeFileHandle, Interlocked.Add(ref _spooledBytes, length) - length, length);
    }

    public void Dispose()
    {
        if (_file.IsValueCreated)
            _file.Value.Dispose();
    }
}
