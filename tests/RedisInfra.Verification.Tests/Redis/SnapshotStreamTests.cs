using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace RedisInfra.Verification.Tests;

/// <summary>Snapshots over TLS from a server that ends with an invalid record, as Redis 8.8 does. <c>SafetyTests</c> has the real servers.</summary>
public sealed class SnapshotStreamTests
{
    private const string Marker = "0123456789012345678901234567890123456789";

    [Fact]
    public async Task An_invalid_record_after_the_snapshot_is_ignored() => Assert.Equal("first second", await DownloadAsync("first ", "second", Marker));

    [Fact]
    public Task A_snapshot_that_is_cut_short_fails() => Assert.ThrowsAsync<IOException>(() => DownloadAsync("first ", "second", Marker[..^1]));

    private static async Task<string> DownloadAsync(params string[] records)
    {
        using var key = RSA.Create(2048);
        var now = TimeProvider.System.GetUtcNow();
        using var signed = new CertificateRequest("CN=node", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1).CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        using var certificate = X509CertificateLoader.LoadPkcs12(signed.Export(X509ContentType.Pkcs12), password: null); // Windows needs a stored key
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var options = new SslClientAuthenticationOptions { TargetHost = "node", RemoteCertificateValidationCallback = (_, shown, _, _) => certificate.Equals(shown) };
        var connecting = RawConnectionFactory.OpenAsync("127.0.0.1", ((IPEndPoint)listener.LocalEndpoint).Port, options, tunnel: null, CancellationToken.None);
        using var accepted = await listener.AcceptTcpClientAsync();
        accepted.NoDelay = true;
        await using var server = new SslStream(accepted.GetStream());
        await server.AuthenticateAsServerAsync(certificate);
        await server.WriteAsync(Encoding.ASCII.GetBytes($"+OK\r\n+OK\r\n+OK\r\n$EOF:{Marker}\r\n"));
        await using var snapshot = await SnapshotStream.OpenAsync(await connecting, [], CancellationToken.None);

        // All records arrive before the first is read, as they do for a slow reader.
        foreach (var record in records)
            await server.WriteAsync(Encoding.ASCII.GetBytes(record));
        byte[] invalid = [23, 3, 3, 0, 32, .. new byte[32]];
        await accepted.GetStream().WriteAsync(invalid);
        using var reader = new StreamReader(snapshot);
        return await reader.ReadToEndAsync();
    }
}
