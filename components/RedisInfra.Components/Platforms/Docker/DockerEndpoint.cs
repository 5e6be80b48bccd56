using System.Text.Json.Nodes;

namespace RedisInfra.Components.Docker;

/// <summary>The address at which the docker command reaches its daemon.</summary>
/// <param name="Host">In the format of <c>DOCKER_HOST</c>.</param>
internal sealed record DockerEndpoint(string Host)
{
    private const string UnixScheme = "unix://";

    /// <summary>Whether a <c>docker context</c> other than the default one selects the daemon. The Docker provider does not read that choice.</summary>
    public bool IsFromContext { get; init; }

    /// <summary>The directory with the context's TLS files, if it has any.</summary>
    public string? CertificatePath { get; init; }

    /// <summary>The path of the Unix socket, or null for any other kind of address.</summary>
    public string? Socket => Host.StartsWith(UnixScheme, StringComparison.Ordinal) ? Host[UnixScheme.Length..] : null;

    /// <summary>Whether the daemon publishes its ports on another machine.</summary>
    public bool IsRemote => Socket is null
        && !Host.StartsWith("npipe:", StringComparison.Ordinal)
        && !(Uri.TryCreate(Host, UriKind.Absolute, out var uri) && uri is { Scheme: "tcp", IsLoopback: true });

    /// <summary>Reads the output of <c>docker context inspect</c>. Returns null if it names no daemon.</summary>
    public static DockerEndpoint? OfContext(JsonNode? contexts)
    {
        if (contexts is not JsonArray { Count: > 0 } list || list[0] is not { } context || (string?)context["Endpoints"]?["docker"]?[nameof(Host)] is not { } host)
            return null;
        var isFromContext = (string?)context["Name"] != "default";
        var hasCertificates = isFromContext && context["TLSMaterial"]?["docker"] is JsonArray { Count: > 0 };
        return new(host)
        {
            IsFromContext = isFromContext,
            CertificatePath = hasCertificates ? Path.Combine((string?)context["Storage"]?["TLSPath"] ?? "", "docker") : null,
        };
    }
}
