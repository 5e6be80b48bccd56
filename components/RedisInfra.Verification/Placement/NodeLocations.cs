namespace RedisInfra.Verification;

/// <summary>The known locations of a deployment's nodes.</summary>
/// <param name="WhyUnknown">Why a location or a zone may be missing.</param>
internal sealed record NodeLocations(IReadOnlyDictionary<string, NodeLocation> ByNode, string WhyUnknown);
