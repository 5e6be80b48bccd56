using System.Text.Json.Serialization;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>A key that takes much of one node's work. Each share is from 0 to 1, and null if the server cannot tell.</summary>
/// <param name="Key">The name as <see cref="PrintableText"/> shows it.</param>
/// <param name="CpuShare">The key's share of the time that the node spent on commands.</param>
/// <param name="NetworkShare">The key's share of the bytes that the node's commands sent and received.</param>
internal sealed record HotKey(string Key, string Node, double? CpuShare, double? NetworkShare)
{
    /// <summary>The part of the elapsed time in which the node ran commands on this key, from 0 to 1.</summary>
    public double BusyShare { get; init; }

    /// <summary>The key's traffic. On a nearly idle node, a key has a large share although this is low.</summary>
    public long BytesPerSecond { get; init; }

    internal double Share => Math.Max(CpuShare ?? 0, NetworkShare ?? 0);

    /// <summary>The name for a command. It must not be printed.</summary>
    [JsonIgnore]
    public string RawName { get; init; } = "";
}
