using System.Buffers.Text;
using System.Text.Json;
using Azure.Core;
using Azure.Identity;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Gets an Entra token for a managed service whose access keys are off.</summary>
/// <param name="credential">Creates the source of tokens. It is called only for such a service.</param>
internal sealed class EntraSignIn(Func<TokenCredential> credential)
{
    private const string Scope = "https://redis.azure.com/.default";

    public static EntraSignIn OfThisMachine { get; } = new(AzureCredentials.OfCaller);

    /// <summary>
    /// Returns the deployment with a token as its password, or with the reason why there is none. A deployment that needs no token is returned as it is.
    /// Do not store or print the result.
    /// </summary>
    public Task<RunningDeployment> ApplyAsync(RunningDeployment deployment, CancellationToken stop) =>
        deployment is { Password: null, Service: { NeedsToken: true } service }
            ? SignInAsync(deployment, service, stop)
            : Task.FromResult(deployment);

    // The service takes the token's `oid` claim as the user name.
    private static string? ObjectIdOf(string token)
    {
        try
        {
            using var claims = JsonDocument.Parse(Base64Url.DecodeFromChars(token.Split('.').ElementAtOrDefault(1)));
            return claims.RootElement.GetProperty("oid").GetString();
        }
        catch (Exception e) when (e is FormatException or JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return null;
        }
    }

    private async Task<RunningDeployment> SignInAsync(RunningDeployment deployment, RunningService service, CancellationToken stop)
    {
        RunningDeployment Without(string reason) => deployment with { Service = service with { TokenFailure = reason } };

        string token;
        try
        {
            token = (await credential().GetTokenAsync(new TokenRequestContext([Scope]), stop)).Token;
        }
        catch (AuthenticationFailedException e)
        {
            return Without($"no Entra token is available ({e.Message.ReplaceLineEndings(" ").Trim()}); run `az login` [entra-token-unavailable]");
        }

        if (!Guid.TryParse(ObjectIdOf(token), out var identity))
            return Without("the Entra token names no object id; sign in as a user, a service principal or a managed identity [entra-token-unavailable]");
        if (service.Writers is { } writers && !writers.Any(writer => Guid.TryParse(writer, out var id) && id == identity))
            return Without($"the signed-in identity {identity} may not write; add it to `platform.access.entra`, with the default policy [identity-not-assigned]");
        return deployment with { User = identity.ToString(), Password = token };
    }
}
