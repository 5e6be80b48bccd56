using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>What a drill saw of one application: the connections with the same user, name, library and version.</summary>
public sealed record ApplicationResult
{
    public required string User { get; init; }

    /// <summary>The name that the client set, with <c>*</c> for what differs between its instances; null if it set none.</summary>
    public string? Name { get; init; }

    /// <summary>Null if the client did not name its library, or if the server is older than Redis 7.2.</summary>
    public string? Library { get; init; }

    /// <summary>The library's version; null if it is unknown.</summary>
    public string? Version { get; init; }

    /// <summary>Up to 20 of the clients' addresses. The address of a gateway, or of a proxy that did not answer, stands for the clients behind it.</summary>
    public ImmutableArray<string> Hosts { get; init; } = [];

    /// <summary>
    /// Up to 20 of its pods as <c>namespace/name</c>, with <c>*</c> for what differs within a workload, and then the addresses whose pods are unknown.
    /// Null if it connects directly and no pod is known.
    /// </summary>
    public ImmutableArray<string>? Origins { get; init; }

    /// <summary>The number of connections to all data nodes before the fault.</summary>
    public required int Connections { get; init; }

    public required ApplicationState State { get; init; }

    /// <summary>The milliseconds from the fault until the application worked again; null unless it is back.</summary>
    public double? BackMs { get; init; }

    public required string Detail { get; init; }

    internal ApplicationDoubt Doubt { get; init; }

    /// <summary>The worst among its connections before the fault.</summary>
    internal ProxyHop Hop { get; init; }

    /// <summary>The milliseconds until the last of its kinds of work that came back did so, even if another is unknown.</summary>
    internal double? SlowestPartMs { get; init; }

    internal bool IsLeftBehind => State is ApplicationState.Stuck or ApplicationState.PartlyBack;

    /// <summary>The application's name in a report.</summary>
    internal string Title => Name is null ? User : $"{Name} (user {User})";
}
