using RedisInfra.Topology;

namespace RedisInfra.Backups;

/// <summary>Counts the keys of one outcome of a comparison, and keeps the first of them for the message.</summary>
internal sealed class ComparisonFindings(int maxListed)
{
    private readonly List<string> _listed = [];

    public long Count { get; private set; }

    public void Add(DatabaseKey key, string finding)
    {
        if (++Count <= maxListed)
            _listed.Add($"{key} {finding}");
    }

    public override string ToString() => ShortList.OfFirst(_listed, Count);
}
