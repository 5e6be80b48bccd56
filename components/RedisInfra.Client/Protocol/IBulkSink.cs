namespace RedisInfra.Client;

/// <summary>Takes the bytes of one bulk string as they arrive, and then stands for that string in the reply.</summary>
internal interface IBulkSink
{
    void Write(ReadOnlySpan<byte> bytes);
}
