namespace RedisInfra.Verification;

/// <summary>A client like an application's, which connects to the whole deployment and finds the primaries itself.</summary>
internal interface IApplicationClient : IDisposable
{
    /// <summary>Writes a key that expires; completes when the primary acknowledged it and fails otherwise.</summary>
    Task SetAsync(string key, string value, TimeSpan expiry);

    /// <summary>Runs a script on the key's primary.</summary>
    Task EvaluateAsync(string script, string key, params string[] arguments);

    /// <summary>Reads from the primary; null where there is no such key.</summary>
    Task<string?> GetAsync(string key);

    Task SetRangeAsync(string key, int offset, string value);

    /// <summary>Reads the bytes between two offsets, inclusive, from the primary.</summary>
    Task<string?> GetRangeAsync(string key, int first, int last);

    Task ExpireAsync(string key, TimeSpan expiry);

    Task DeleteAsync(string key);

    /// <summary>Subscribes on the primary that would hold a key with the channel's name.</summary>
    Task SubscribeAsync(string channel, Action<string?> receive);

    Task PublishAsync(string channel, string message);

    /// <summary>Returns the key's cluster hash slot.</summary>
    int SlotOf(string key);

    /// <summary>Rediscovers the primaries.</summary>
    Task RefreshAsync();
}
