using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>An alerting rule in the format of a Prometheus rule file.</summary>
internal sealed record PrometheusAlert(
    string Alert, string Expr, string For, ImmutableSortedDictionary<string, string> Labels, ImmutableSortedDictionary<string, string> Annotations);
