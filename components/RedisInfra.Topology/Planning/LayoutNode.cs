namespace RedisInfra.Topology;

/// <summary>A data node before it has an address.</summary>
/// <param name="Suffix">The suffix added to the deployment's name to form the node's name.</param>
/// <param name="Role">The node's initial role.</param>
/// <param name="Shard">Null where data isn't sharded.</param>
/// <param name="Place">The index of the node's address. It does not depend on the number of other nodes.</param>
public readonly record struct LayoutNode(string Suffix, NodeRole Role, int? Shard, int Place);
