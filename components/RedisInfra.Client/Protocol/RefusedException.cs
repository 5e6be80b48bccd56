namespace RedisInfra.Client;

/// <summary>A server rejected a command. The message is the server's error reply.</summary>
internal sealed class RefusedException(string message) : IOException(message);
