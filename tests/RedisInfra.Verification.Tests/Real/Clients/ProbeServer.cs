using System.Globalization;
using System.Net;

namespace RedisInfra.Verification.Tests;

/// <summary>A health endpoint that requires the login and the token of <see cref="Url"/>.</summary>
internal sealed class ProbeServer : IDisposable
{
    public const string Secret = "s3cret";

    private readonly HttpListener _listener = new() { AuthenticationSchemes = AuthenticationSchemes.Basic };

    public ProbeServer(int port, Func<Task<bool>> isHealthy)
    {
        var address = string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}");
        Url = $"http://shop:{Secret}%40@{address}/health?token={Secret}";
        _listener.Prefixes.Add($"http://{address}/");
        _listener.Start();
        _ = ServeAsync(isHealthy);
    }

    public string Url { get; }

    public void Dispose() => _listener.Close();

    private async Task ServeAsync(Func<Task<bool>> isHealthy)
    {
        while (_listener.IsListening)
        {
            var call = await _listener.GetContextAsync();
            var isAllowed = call.User?.Identity is HttpListenerBasicIdentity { Name: "shop", Password: $"{Secret}@" }
                && call.Request.QueryString["token"] == Secret;
            call.Response.StatusCode = isAllowed && await isHealthy() ? 200 : 503;
            call.Response.Close();
        }
    }
}
