namespace RedisInfra.Operations;

/// <summary>A key that takes much of one node's work. Each share is from 0 to 1, and null if the server cannot tell.</summary>
/// <param name="Key">The name as <see cref="PrintableText"/> shows it.</param>
/// <param name="CpuShare">The key's share of the time that the node spent on commands.</param>
/// <param name="NetworkShare">The key's share of the bytes that the node's commands sent and received.</param>
internal sealed record HotKey(string Key, string Node, double? CpuShare, double? NetworkShare);
