using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Components.Tests;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A mutating admission webhook for the deployed objects of one namespace.</summary>
internal sealed class AdmissionWebhook : IAsyncDisposable
{
    private readonly TestNamespace _namespace;
    private readonly TcpListener _listener;
    private readonly X509Certificate2 _certificate;
    private readonly Func<JsonNode, string?> _patchOf;

    private AdmissionWebhook(TestNamespace ns, IPAddress address, X509Certificate2 certificate, Func<JsonNode, string?> patchOf)
    {
        (_namespace, _listener, _certificate, _patchOf) = (ns, new(address, 0), certificate, patchOf);
        _listener.Start();
        _ = ServeAsync();
    }

    /// <param name="rules">The requests that it gets, as the items of a YAML list.</param>
    /// <param name="patchOf">Returns the JSON patch for an object, or null to leave it alone.</param>
    public static async Task<AdmissionWebhook> StartAsync(TestNamespace ns, TestAuthority authority, string rules, Func<JsonNode, string?> patchOf)
    {
        var address = await AddressOnClusterLinkAsync(ns);
        var files = authority.Issue("webhook", days: 1, address.ToString());
        var webhook = new AdmissionWebhook(ns, address, X509Certificate2.CreateFromPemFile(files.Certificate, files.Key), patchOf);
        await ns.ApplyAsync($$"""
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingWebhookConfiguration
            metadata: { name: {{ns.Name}} }
            webhooks:
              - name: policy.example.com
                admissionReviewVersions: [v1]
                sideEffects: None
                timeoutSeconds: 30
                namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: {{ns.Name}} } }
                objectSelector: { matchLabels: { app.kubernetes.io/managed-by: redisinfra } }
                rules: [{{rules}}]
                clientConfig:
                  url: https://{{webhook._listener.LocalEndpoint}}
                  caBundle: {{Convert.ToBase64String(await File.ReadAllBytesAsync(files.Authority))}}
            """);
        return webhook;
    }

    public async ValueTask DisposeAsync()
    {
        await _namespace.TryKubectlAsync("delete", "mutatingwebhookconfiguration", _namespace.Name);
        _listener.Dispose();
        _certificate.Dispose();
    }

    /// <summary>Returns the address at which the API server reaches this machine.</summary>
    private static async Task<IPAddress> AddressOnClusterLinkAsync(TestNamespace ns)
    {
        var server = new Uri(await ns.KubectlAsync("config", "view", "--minify", "--output", "jsonpath={.clusters[0].cluster.server}"));
        var address = IPAddress.Parse(server.DnsSafeHost);
        using var client = new TcpClient(address.AddressFamily);
        await client.ConnectAsync(address, server.Port);
        return ((IPEndPoint)client.Client.LocalEndPoint!).Address;
    }

    private string Review(JsonNode request)
    {
        var response = new JsonObject { ["uid"] = (string?)request["uid"], ["allowed"] = true };
        if (_patchOf(request["object"]!) is { } patch)
        {
            response["patchType"] = "JSONPatch";
            response["patch"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(patch));
        }

        return new JsonObject { ["apiVersion"] = "admission.k8s.io/v1", ["kind"] = "AdmissionReview", ["response"] = response }.ToJsonString();
    }

    private async Task ServeAsync()
    {
        while (true)
        {
            // A request that fails needs no handling, because its sender gets an error.
            _ = AnswerAsync(await _listener.AcceptSocketAsync());
        }
    }

    private async Task AnswerAsync(Socket socket)
    {
        await using var connection = new NetworkStream(socket, ownsSocket: true);
        await using var stream = new SslStream(connection);
        await stream.AuthenticateAsServerAsync(_certificate);
        using var reader = new StreamReader(stream, Encoding.UTF8, leaveOpen: true);
        // The API server sends the review as one line of JSON after the headers.
        while (await reader.ReadLineAsync() is { } line)
        {
            if (!line.StartsWith('{'))
                continue;
            var body = Review(JsonNode.Parse(line)!["request"]!);
            await stream.WriteAsync(Encoding.UTF8.GetBytes(
                $"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: {body.Length}\r\nConnection: close\r\n\r\n{body}"));
            return;
        }
    }
}
