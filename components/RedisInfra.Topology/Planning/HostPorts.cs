namespace RedisInfra.Topology;

/// <summary>First ports of a topology's nodes where all of them share one host.</summary>
public sealed record HostPorts(int Data, int Sentinel, int Exporter)
{
    /// <summary>The number of ports that each shard reserves. Null if every address index has its own port.</summary>
    public int? PerShard { get; init; }

    /// <summary>Returns the port of a data node.</summary>
    /// <param name="place">See <see cref="LayoutNode.Place"/>.</param>
    internal int OfDataNode(int place)
    {
        if (PerShard is not { } portsPerShard)
            return Data + place;
        var (shard, indexInShard) = Math.DivRem(place, Layout.PlacesOfShard);
        return Data + (shard * portsPerShard) + indexInShard;
    }

    /// <summary>Returns these defaults with the ports that the settings override.</summary>
    internal HostPorts With(RedisSettings settings) => this with
    {
        Data = settings.Networking.Port ?? Data,
        Sentinel = settings.Networking.SentinelPort ?? Sentinel,
        Exporter = settings.Monitoring.Port ?? Exporter,
    };
}
