namespace RedisInfra.Backups;

/// <summary>Chooses how many elements the next part of a large value has, so that its reply fits the source's window.</summary>
internal sealed class PartSize(SourceMemory memory)
{
    private const int MaxElements = 5000;
    private const long MaxBytes = 1024 * 1024;

    /// <summary>About what an element takes in a reply besides its bytes, with a score or an expiry time.</summary>
    private const int BytesPerElement = 48;
    private const int Growth = 4;

    /// <summary>Starts small, because the elements' sizes are not known yet.</summary>
    public int Elements { get; private set; } = 2;

    public long Bytes => Math.Min(MaxBytes, memory.Window);

    public void Adapt(int elements, long bytes)
    {
        if (elements > 0)
            Elements = (int)Math.Clamp(Bytes / ((bytes / elements) + BytesPerElement), 1, Math.Min(MaxElements, Growth * Elements));
    }
}
