namespace RedisInfra.Topology;

/// <summary>Puts all nodes on one host, each with its own port.</summary>
internal sealed class SharedHostAddressing(string host, HostPorts ports) : Addressing
{
    /// <summary>Uses the topology's default ports unless the settings override them.</summary>
    public SharedHostAddressing(string host, RedisTopology topology, RedisSettings settings)
        : this(host, topology.HostPorts.With(settings))
    {
    }

    public override string Bind => host;

    public override NodeAddress DataNode(string name, int place) => new(host, ports.OfDataNode(place));

    public override NodeAddress Sentinel(string name, int place) => new(host, ports.Sentinel + place);

    public override NodeAddress Exporter(string deployment) => new(host, ports.Exporter);
}
