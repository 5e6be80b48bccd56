namespace RedisInfra.Client;

/// <summary>The received bytes are not RESP, or exceed a size limit. Nothing more can be read from the connection.</summary>
internal sealed class RespProtocolException(string reason) : IOException($"the reply is not in the Redis protocol ({reason})");
