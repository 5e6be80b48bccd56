namespace RedisInfra.Verification;

/// <summary>Where a connection comes from, as far as the proxies and the platform can tell.</summary>
/// <param name="Host">The client's address, or else that of the proxy or gateway that hides it.</param>
internal sealed record ClientOrigin(string Host)
{
    /// <summary>Null if it is unknown.</summary>
    public ClientPod? Pod { get; init; }

    /// <summary>Whether <see cref="Host"/> is a proxy or a gateway, and the client behind it is unknown.</summary>
    public bool IsHidden { get; init; }

    public ProxyHop Hop { get; init; }

    /// <summary>The words that follow "at" or "from" in a message.</summary>
    public string Place => Pod is not null ? $"pod {Pod.Name}" : $"{(IsHidden ? "the proxy " : "")}{PrintableText.Of(Host)}";
}
