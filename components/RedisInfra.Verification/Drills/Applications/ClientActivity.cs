namespace RedisInfra.Verification;

/// <summary>What an application does on a connection.</summary>
[Flags]
internal enum ClientActivity
{
    /// <summary>A handshake, a ping or a question about the topology.</summary>
    None = 0,

    Reads = 1,

    /// <summary>Also any command that may write, such as a script.</summary>
    Writes = 2,

    /// <summary>A command that waits for data, such as <c>BLPOP</c>.</summary>
    Blocks = 4,

    Subscribes = 8,

    Commands = Reads | Writes,
}
