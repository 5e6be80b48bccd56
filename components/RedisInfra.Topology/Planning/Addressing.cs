namespace RedisInfra.Topology;

/// <summary>Assigns addresses to nodes. Each platform provides its own addressing.</summary>
internal abstract class Addressing
{
    /// <summary>The addresses that a data node or a sentinel listens on, as Redis' <c>bind</c> takes them.</summary>
    public abstract string Bind { get; }

    /// <summary>Whether each node has its own host and is addressed by host name. Nodes then announce their names, and their IP addresses may change.</summary>
    public virtual bool ByName => false;

    /// <summary>An address that the platform keeps pointed at the current primary. Null if there is none.</summary>
    public virtual NodeAddress? PrimaryService => null;

    /// <summary>An address that the platform spreads over a cluster's nodes. Null if there is none.</summary>
    internal virtual NodeAddress? SeedService => null;

    /// <summary>The address of a data node.</summary>
    /// <param name="name">The node's name.</param>
    /// <param name="place">The node's address index. See <see cref="LayoutNode.Place"/>.</param>
    public abstract NodeAddress DataNode(string name, int place);

    /// <summary>The address of a sentinel, see <see cref="DataNode"/>.</summary>
    public abstract NodeAddress Sentinel(string name, int place);

    /// <summary>The address of the deployment's metrics exporter.</summary>
    public abstract NodeAddress Exporter(string deployment);
}
