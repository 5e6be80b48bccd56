namespace RedisInfra.Verification;

/// <summary>A connection to one node that neither follows redirections nor retries.</summary>
internal interface IRawConnection : IDisposable
{
    /// <summary>Sends a command. Returns the first line of the reply, including its RESP type prefix. A bulk string follows on the next lines.</summary>
    Task<string> AskAsync(params string[] words);
}
