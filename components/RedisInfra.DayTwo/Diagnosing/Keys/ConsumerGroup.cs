namespace RedisInfra.DayTwo;

/// <param name="Unread">The entries that the group has not read; null if the server cannot tell.</param>
/// <param name="Pending">The entries that it has read and not acknowledged.</param>
internal sealed record ConsumerGroup(string Name, long Consumers, long? Unread, long Pending)
{
    /// <summary>Whether the group read an entry between two readings.</summary>
    public bool Reads { get; init; }

    /// <summary>Whether its oldest pending entry changed between them.</summary>
    public bool Acknowledges { get; init; }

    /// <summary>Whether its unread entries became fewer between them.</summary>
    public bool CatchesUp { get; init; }

    internal string LastRead { get; init; } = "";

    internal string OldestPending { get; init; } = "";

    public ConsumerGroup Since(ConsumerGroup? earlier) => this with
    {
        Reads = LastRead != earlier?.LastRead,
        Acknowledges = OldestPending != earlier?.OldestPending,
        CatchesUp = Unread < earlier?.Unread,
    };
}
