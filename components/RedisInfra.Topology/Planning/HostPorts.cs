namespace RedisInfra.Topology;

/// <summary>First ports of a topology's nodes where all of them share one host.</summary>
public sealed record HostPorts(int Data, int Sentinel, int Exporter)
{
    /// <summary>The number of ports that each shard reserves. Null if every place has a port.</summary>
    public int? PerShard { get; init; }

    /// <summary>Returns the port of a data node.</summary>
    /// <param name="place">See <see cref="LayoutNode.Place"/>.</param>
    public int OfDataNode(int place) => Data + (PerShard is { } ports ? (place / Layout.PlacesOfShard * ports) + (place % Layout.PlacesOfShard) : place);

    /// <summary>Returns these defaults with the ports that the settings override.</summary>
    public HostPorts With(RedisSettings settings) => this with
    {
        Data = settings.Networking.Port ?? Data,
        Sentinel = settings.Networking.SentinelPort ?? Sentinel,
        Exporter = settings.Monitoring.Port ?? Exporter,
    };
}
