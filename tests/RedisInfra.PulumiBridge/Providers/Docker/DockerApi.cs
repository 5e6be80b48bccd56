using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;

namespace RedisInfra.PulumiBridge.Providers;

/// <summary>The HTTP API of a Docker daemon on a Unix socket.</summary>
internal sealed class DockerApi(string host) : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, cancellation) => ConnectAsync(host, cancellation) })
    {
        BaseAddress = new("http://docker/"),
        Timeout = Timeout.InfiniteTimeSpan,
    };

    /// <returns>Null if the daemon does not know the object.</returns>
    public Task<JsonNode?> GetAsync(string path) => SendAsync(HttpMethod.Get, path, content: null, mayBeMissing: true);

    public Task<JsonNode?> PostAsync(string path, JsonObject? body = null)
    {
        var content = body is null ? null : new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
        return SendAsync(HttpMethod.Post, path, content, mayBeMissing: false);
    }

    public Task PutAsync(string path, byte[] body) => SendAsync(HttpMethod.Put, path, new ByteArrayContent(body), mayBeMissing: false);

    public Task StopAsync(string container, double seconds) =>
        SendAsync(HttpMethod.Post, $"containers/{container}/stop?t={seconds}", content: null, mayBeMissing: true);

    /// <summary>Deletes an object. Retries for 30 seconds while the daemon's error contains <paramref name="busy"/>.</summary>
    public async Task DeleteAsync(string path, string busy)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await SendAsync(HttpMethod.Delete, path, content: null, mayBeMissing: true);
                return;
            }
            catch (HttpRequestException exception) when (attempt < 30 && exception.Message.Contains(busy, StringComparison.Ordinal))
            {
                await Task.Delay(TimeSpan.FromSeconds(1));
            }
        }
    }

    public void Dispose() => _http.Dispose();

    private static async ValueTask<Stream> ConnectAsync(string host, CancellationToken cancellation)
    {
        if (!host.StartsWith("unix://", StringComparison.Ordinal))
            throw new NotSupportedException($"{host}: the test double connects only to a Unix socket");

        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(host["unix://".Length..]), cancellation);
        return new NetworkStream(socket, ownsSocket: true);
    }

    private async Task<JsonNode?> SendAsync(HttpMethod method, string path, HttpContent? content, bool mayBeMissing)
    {
        using var request = new HttpRequestMessage(method, path) { Content = content };
        using var response = await _http.SendAsync(request);
        var body = await response.Content.ReadAsStringAsync();
        return response.StatusCode switch
        {
            HttpStatusCode.NotFound when mayBeMissing => null,
            >= HttpStatusCode.BadRequest => throw new HttpRequestException($"{method} {path}: Error response from daemon: {body}"),
            _ => body.Length > 0 ? JsonNode.Parse(body) : null,
        };
    }
}
