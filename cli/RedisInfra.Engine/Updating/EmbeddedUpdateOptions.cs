namespace RedisInfra.Engine;

/// <summary>The options of <c>up</c> that change what the embedded engine does.</summary>
internal abstract record EmbeddedUpdateOptions
{
    public bool SkipDrills { get; init; }

    /// <summary>Whether a change of one deployment drills all, because a proof covers the whole stack.</summary>
    public bool DrillsWholeStack { get; init; }

    public bool DeleteData { get; init; }

    public bool AcceptLoss { get; init; }

    /// <summary>Whether the update stops after it has changed one data node.</summary>
    public bool Canary { get; init; }
}
