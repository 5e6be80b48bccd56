namespace RedisInfra.Engine.State;

/// <summary>What a state's files hold; null of one that isn't there.</summary>
internal sealed class StateFiles(StatePaths paths)
{
    // The journal first: a run that folds meanwhile replaces the snapshot first, and an older journal is told by its header.
    public string? Journal { get; } = File.Exists(paths.Journal) ? File.ReadAllText(paths.Journal) : null;

    public byte[]? Snapshot { get; } = File.Exists(paths.Snapshot) ? File.ReadAllBytes(paths.Snapshot) : null;

    public bool AreAs(StateFiles? other) => other is not null && Journal == other.Journal && Snapshot.AsSpan().SequenceEqual(other.Snapshot);
}
