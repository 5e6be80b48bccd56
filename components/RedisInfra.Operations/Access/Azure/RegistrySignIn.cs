using System.Text.Json;
using System.Text.Json.Nodes;
using Azure.Core;
using Azure.Identity;

namespace RedisInfra.Operations;

/// <summary>Exchanges an Entra token for the password of an Azure container registry, as <c>az acr login</c> does, but without Docker.</summary>
internal sealed class RegistrySignIn(Func<TokenCredential> credential, Func<HttpMessageHandler> connect)
{
    public const string Domain = ".azurecr.io";

    /// <summary>The user name that tells the registry that the password is a token.</summary>
    public const string User = "00000000-0000-0000-0000-000000000000";

    private const string Scope = "https://containerregistry.azure.net/.default";

    public static RegistrySignIn OfThisMachine { get; } =
        new(AzureCredentials.OfCaller, () => new SocketsHttpHandler { AllowAutoRedirect = false });

    /// <summary>Returns the password, or null for a registry outside Azure, which must never see the token.</summary>
    /// <exception cref="CommandException">There is no Azure login, or the registry does not accept it.</exception>
    public async Task<string?> FindPasswordAsync(string host, CancellationToken stop)
    {
        if (!host.EndsWith(Domain, StringComparison.Ordinal))
            return null;
        try
        {
            var token = await credential().GetTokenAsync(new TokenRequestContext([Scope]), stop);
            return await ExchangeAsync(host, token.Token, stop);
        }
        catch (AuthenticationFailedException e)
        {
            throw CommandException.Failed($"no Entra token is available ({e.Message.ReplaceLineEndings(" ").Trim()}). Run `az login`");
        }
        catch (Exception e) when (e is HttpRequestException or JsonException or TaskCanceledException && !stop.IsCancellationRequested)
        {
            throw CommandException.Failed($"cannot sign in to {host} ({e.Message}). The registry must exist, and you need the role AcrPush");
        }
    }

    private async Task<string> ExchangeAsync(string host, string token, CancellationToken stop)
    {
        using var http = new HttpClient(connect());
        using var form = new FormUrlEncodedContent([new("grant_type", "access_token"), new("service", host), new("access_token", token)]);
        using var response = await http.PostAsync(new Uri($"https://{host}/oauth2/exchange"), form, stop);
        var answer = JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(stop));
        return (answer as JsonObject)?["refresh_token"]?.ToString() ?? throw new JsonException("its answer has no token");
    }
}
