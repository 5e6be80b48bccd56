using System.Globalization;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Asks a proxy of the primary Service for the clients behind its source ports. name-clients.lua answers.</summary>
internal static class ProxyQuery
{
    public const string Path = "/clients";

    private const int MaxAnswerBytes = 16 << 20;

    /// <summary>Returns nothing if the proxy does not answer before the cancellation.</summary>
    /// <param name="proxy">The address that the nodes see, with the port of the proxy's probes.</param>
    public static async Task<List<ProxiedConnection>> AskAsync(
        INodeGateway? tunnel, NodeAddress proxy, IEnumerable<SeenConnection> connections, TimeProvider time, CancellationToken stop)
    {
        using var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectCallback = (_, _) => new(RawConnectionFactory.OpenAsync(proxy.Host.Trim('[', ']'), proxy.Port, encryption: null, tunnel, stop)),
        };
        using var http = new HttpClient(handler) { MaxResponseContentBufferSize = MaxAnswerBytes };
        var lines = connections.Select(each => string.Create(CultureInfo.InvariantCulture, $"{each.Node} {each.Port}\n"));
        using var request = new StringContent(string.Concat(lines.Distinct(StringComparer.Ordinal)));

        // A slow answer then makes a connection seem older, and not too new for the entry that names it.
        var askedAt = time.GetUtcNow();
        try
        {
            using var response = await http.PostAsync(new Uri($"http://proxy{Path}"), request, stop);
            return response.IsSuccessStatusCode ? Parse(proxy.Host, await response.Content.ReadAsStringAsync(stop), askedAt) : [];
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException)
        {
            return [];
        }
    }

    /// <summary>Reads the lines <c>NODE SOURCE-PORT NODE-PORT CLIENT AGE-IN-SECONDS</c>, and leaves out any other.</summary>
    public static List<ProxiedConnection> Parse(string proxy, string answer, DateTimeOffset now)
    {
        static int? NumberOf(string text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

        ProxiedConnection? ParseLine(string line) =>
            line.Split(' ') is [var node, var from, var to, var client, var age]
            && (NumberOf(from), NumberOf(to), NumberOf(age), ClientOrigins.AddressOf(client)) is ({ } port, { } nodePort, { } seconds, { } address)
                ? new(proxy, node, port, nodePort, HostOf(address), now.AddSeconds(-seconds))
                : null;

        return [.. answer.Split('\n').Select(ParseLine).OfType<ProxiedConnection>()];
    }

    private static string HostOf(IPAddress address) => address.AddressFamily == AddressFamily.InterNetworkV6 ? $"[{address}]" : address.ToString();
}
