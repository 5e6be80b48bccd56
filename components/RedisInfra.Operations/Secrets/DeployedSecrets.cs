using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The Kubernetes Secrets that a deployment already has. A new rendering must keep their passwords and their CA.</summary>
/// <param name="Auth">The Secret with the applications' passwords.</param>
/// <param name="Internal">The Secret with the built-in users' passwords and the accepted hashes.</param>
internal sealed record DeployedSecrets(JsonObject? Auth, JsonObject? Internal, JsonObject? Certificate)
{
    // Rotated passwords are longer, so this identifies generation 0 in Secrets without the annotation.
    private const int FirstPasswordLength = 32;

    /// <summary>Whether these were read from the cluster. Rendered Secrets may never have been applied.</summary>
    public bool IsLive { get; init; }

    /// <summary>The Secrets that exist.</summary>
    public IEnumerable<JsonObject> All => new[] { Auth, Internal, Certificate }.OfType<JsonObject>();

    /// <summary>The users' accepted passwords.</summary>
    public DeployedAccess ToAccess() => new(Accepted is { } text ? DeployedFiles.OfAccepted(text) : DeployedFiles.None, remembered: null);

    private string? Accepted => SecretContent.Of(Internal).GetValueOrDefault(SecretLayout.AcceptedKey);

    /// <summary>The sum of the known generations. Of two renderings, the later one has the higher sum.</summary>
    public int RotationCount
    {
        get
        {
            var passwordRotations = AcceptedLines().Sum(words => SecretLayout.GenerationIn(Internal, words[0]) ?? 0);
            var caRotations = SecretLayout.GenerationIn(Certificate, SecretLayout.Authority) ?? 0;
            return passwordRotations + caRotations;
        }
    }

    /// <summary>The nodes' certificate, which is also valid for clients. Null if the Secret lacks a part of it.</summary>
    public RunningCertificates? Certificates
    {
        get
        {
            var files = SecretContent.Of(Certificate);
            if (files.TryGetValue("ca.crt", out var authority)
                && files.TryGetValue("tls.crt", out var certificate)
                && files.TryGetValue("tls.key", out var key))
            {
                return new() { Authority = authority, Certificate = certificate, Key = key };
            }

            return null;
        }
    }

    /// <summary>Returns the names of the three Secrets, in the order of the constructor's parameters.</summary>
    public static ImmutableArray<string> NamesOf(string deployment) =>
        [KubernetesLayout.AuthSecret(deployment), KubernetesLayout.InternalSecret(deployment), KubernetesLayout.CertificateSecret(deployment)];

    /// <summary>Picks a deployment's Secrets out of the Secrets of its namespace.</summary>
    public static DeployedSecrets Among(string deployment, IEnumerable<JsonObject> secrets)
    {
        var found = NamesOf(deployment).Select(name => secrets.FirstOrDefault(secret => secret["metadata"]?["name"]?.ToString() == name)).ToList();
        return new(found[0], found[1], found[2]);
    }

    /// <summary>Reads the result of <see cref="ToJson"/>.</summary>
    public static DeployedSecrets FromJson(string deployment, string json) =>
        Among(deployment, JsonNode.Parse(json)!.AsArray().OfType<JsonObject>()) with { IsLive = true };

    /// <summary>Returns the Secrets without what changes while their contents stay the same.</summary>
    public string ToJson() => new JsonArray([.. All.Select(SecretLayout.Essentials)]).ToJsonString();

    public string? PasswordOf(string user) => (user switch
    {
        AclUsers.Application => SecretContent.Of(Auth).GetValueOrDefault(SecretLayout.PasswordKey),
        _ when AclUsers.Own.Contains(user, StringComparer.Ordinal) => SecretContent.Of(Internal).GetValueOrDefault(user),
        _ => SecretContent.Of(Auth).GetValueOrDefault(SecretLayout.PasswordKeyOf(user)),
    })?.TrimEnd('\n'); // the scripts drop a final newline too

    /// <summary>Returns how often a user's password was rotated, or null if the Secrets do not tell.</summary>
    public int? GenerationOf(string user) =>
        SecretLayout.GenerationIn(Internal, user) ?? (PasswordOf(user)?.Length == FirstPasswordLength ? 0 : null);

    /// <summary>Returns a copy in which each missing Secret is taken from <paramref name="other"/>.</summary>
    public DeployedSecrets Or(DeployedSecrets other) =>
        this with { Auth = Auth ?? other.Auth, Internal = Internal ?? other.Internal, Certificate = Certificate ?? other.Certificate };

    /// <summary>Returns the words of each line of accepted hashes: a user's name, followed by its hashes.</summary>
    private IEnumerable<string[]> AcceptedLines() => (Accepted ?? "").Split('\n').Select(line => line.Split(' '));
}
