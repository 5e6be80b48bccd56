using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace RedisInfra.Operations.Tests;

/// <summary>An HTTPS server on loopback that gives every request the same answer. Its certificate is for the name <c>api.test</c> only.</summary>
internal sealed class StubApiServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly X509Certificate2 _certificate;
    private readonly int _status;

    public StubApiServer(int status, string body = "{}")
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var (request, names) = (new CertificateRequest("CN=api.test", key, HashAlgorithmName.SHA256), new SubjectAlternativeNameBuilder());
        names.AddDnsName("api.test");
        request.CertificateExtensions.Add(names.Build());
        _certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        _status = status;
        Body = body;
        _listener.Start();
        Url = $"https://{_listener.LocalEndpoint}";
        _ = ServeAsync();
    }

    public string Url { get; }

    public string Body { get; set; }

    /// <summary>The number of following answers that end after their first bytes.</summary>
    public int BrokenAnswers { get; set; }

    /// <summary>If set, the answer to a request for a pod's log.</summary>
    public string? PodLog { get; set; }

    /// <summary>If set, the answer to a request for the log of a pod's previous container.</summary>
    public string? PreviousPodLog { get; set; }

    /// <summary>If set, the answer to a request for events.</summary>
    public string? Events { get; set; }

    /// <summary>Other statuses, for the requests whose path contains a key.</summary>
    public Dictionary<string, int> StatusByPath { get; } = new(StringComparer.Ordinal);

    public string Authority => _certificate.ExportCertificatePem();

    /// <summary>The header lines of all requests.</summary>
    public ConcurrentQueue<string> Received { get; } = [];

    /// <summary>Returns a kubeconfig whose only context, <c>test</c>, names this server.</summary>
    public string Kubeconfig(string user = "{ token: secret-token }", string serverName = "api.test") => $$"""
        current-context: test
        contexts: [{ name: test, context: { cluster: stub, user: someone } }]
        users: [{ name: someone, user: {{user}} }]
        clusters:
        - name: stub
          cluster: { server: "{{Url}}", tls-server-name: {{serverName}}, certificate-authority-data: {{Convert.ToBase64String(Encoding.ASCII.GetBytes(Authority))}} }
        """;

    public void Dispose() => _listener.Dispose();

    private async Task ServeAsync()
    {
        while (true)
        {
            using var client = await _listener.AcceptTcpClientAsync();
            try
            {
                await using var stream = new SslStream(client.GetStream());
                await stream.AuthenticateAsServerAsync(_certificate);
                using var reader = new StreamReader(stream, leaveOpen: true);
                var body = Body;
                var (length, status) = (0, _status);
                while (await reader.ReadLineAsync() is { Length: > 0 } line)
                {
                    Received.Enqueue(line);
                    status = StatusByPath.Where(path => line.Contains(path.Key, StringComparison.Ordinal)).Select(path => path.Value).FirstOrDefault(status);
                    if (line.Contains("/log?", StringComparison.Ordinal))
                        body = PodLog ?? body;
                    if (line.Contains("/events?", StringComparison.Ordinal))
                        body = Events ?? body;
                    if (line.Contains("previous=true", StringComparison.Ordinal))
                        body = PreviousPodLog ?? body;
                    if (line.Split(": ") is ["Content-Length", var digits])
                        length = int.Parse(digits, CultureInfo.InvariantCulture);
                }

                // Closing a connection with an unread request would reset it.
                if (length > 0)
                    await reader.ReadBlockAsync(new char[length]);

                var response = $"HTTP/1.1 {status} Status\r\nContent-Type: application/json\r\nContent-Length: {body.Length}\r\nConnection: close\r\n\r\n{body}";
                await stream.WriteAsync(Encoding.ASCII.GetBytes(BrokenAnswers-- > 0 ? response[..8] : response));
            }
            catch (Exception e) when (e is IOException or AuthenticationException)
            {
                // The client has rejected the certificate.
            }
        }
    }
}
