using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Tries a source's address before it is used, because a mistake with TLS otherwise shows only as a timeout.</summary>
internal sealed class FirstContact(ImportSource source, TimeProvider time)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    /// <summary>What was wrong with the server's certificate. Null until the server has shown one.</summary>
    private SslPolicyErrors? _certificateErrors;
    private bool _hasExpired;
    private bool _hasTimedOut;

    /// <summary>Returns the source as it has to be used. Failures other than those of TLS are left to the caller.</summary>
    /// <exception cref="BackupException">The scheme or a certificate is wrong.</exception>
    public async Task<ImportSource> CheckAsync()
    {
        source.Validate();
        if (source.Address.IsUnixSocket)
            await RequireSocketAsync(source.Address);
        else
            await CheckTlsAsync(source.Address);
        return await IsUserThePasswordAsync() ? source with { User = null, Password = source.User } : source;
    }

    /// <exception cref="BackupException">The scheme or a certificate is wrong.</exception>
    public async Task CheckTlsAsync(NodeAddress node)
    {
        if (await AnswersAsync(node, source.Tls))
            return;
        var mistake = source.Tls ? await ExplainWithTlsAsync(node) : await ExplainWithoutTlsAsync(node);
        if (mistake is not null)
            throw new BackupException($"{node}: {mistake} [source-unreadable]");
    }

    private async Task RequireSocketAsync(NodeAddress socket)
    {
        if (await AnswersAsync(socket, usesTls: false) || _hasTimedOut)
            return;
        var cause = File.Exists(socket.Host) ? "no server listens on this socket, or you may not write to it" : "there is no such socket";
        throw new BackupException($"{socket}: {cause}. Check the source's unixsocket and unixsocketperm [source-unreadable]");
    }

    private async Task<string?> ExplainWithoutTlsAsync(NodeAddress node)
    {
        await AnswersAsync(node, usesTls: true);
        return _certificateErrors is null ? null : "this port uses TLS. Start the URL with rediss://";
    }

    private async Task<string?> ExplainWithTlsAsync(NodeAddress node)
    {
        if (_certificateErrors is not { } errors)
        {
            var isPlain = await AnswersAsync(node, usesTls: false);
            return isPlain ? "this port answers without TLS. Start the URL with redis://, or name the TLS port" : null;
        }

        if (_hasExpired)
            return "its certificate has expired, or is not valid yet. Renew it, or correct this machine's clock";
        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors))
        {
            return source.Authority is null
                ? "this machine does not trust the CA of its certificate. Pass the CA's certificate with --authority"
                : "its certificate is not from the CA in --authority. Pass that CA's root and any intermediate certificates";
        }

        if (errors != SslPolicyErrors.None)
            return $"its certificate is not for {node.Host}. Connect to a name that the certificate has";
        if (_hasTimedOut)
            return null;
        return source.Certificate is null
            ? "it ended the TLS connection. If it requires a client certificate, pass --certificate and --key"
            : "it ended the TLS connection. Check that it trusts the CA of --certificate";
    }

    // It sends no password, so trying without TLS reveals nothing.
    private async Task<bool> AnswersAsync(NodeAddress node, bool usesTls)
    {
        var encryption = (source with { Tls = usesTls }).EncryptionFor(node.Host);
        encryption?.RemoteCertificateValidationCallback = (_, _, chain, errors) => NoteCertificate(chain, errors);
        using var timeout = new CancellationTokenSource(s_timeout, time);
        try
        {
            var stream = await RawConnectionFactory.OpenAsync(node.Host, node.Port, encryption, tunnel: null, timeout.Token);
            using var connection = new RespConnection(stream);
            await connection.TryAskAsync(["PING"], timeout.Token);
            return true;
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e))
        {
            _hasTimedOut = timeout.IsCancellationRequested;
            return false;
        }
    }

    private bool NoteCertificate(X509Chain? chain, SslPolicyErrors errors)
    {
        _certificateErrors = TrustedAuthorities.Accept(chain, errors) ? SslPolicyErrors.None : errors;
        _hasExpired = Array.Exists(chain?.ChainStatus ?? [], each => each.Status.HasFlag(X509ChainStatusFlags.NotTimeValid));
        return _certificateErrors == SslPolicyErrors.None;
    }

    // redis-cli reads redis://WORD@HOST as a password. That is tried first, because a server logs the user of a failed login.
    private async Task<bool> IsUserThePasswordAsync()
    {
        if (source is not { User: { } word, Password: null, PrimaryName: null })
            return false;
        using var node = new SourceNode(source, source.Address, credentials: [], time);
        return await node.TryAskAsync("AUTH", word) is not null;
    }
}
