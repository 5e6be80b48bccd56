using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using RedisInfra.Client;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Tries each external address from this machine, without a tunnel. It sends no password, because a wrong DNS record
/// may lead to a stranger's server.
/// </summary>
/// <remarks>
/// <para>With a gateway, each external name resolves on this machine, and each of its addresses leads to a server with a valid certificate. It sends no
/// password. It only warns, unless <c>platform.service.mustBeReachable</c> is set. The verification Job does not run it.</para>
/// </remarks>
internal sealed class ExternalCheck(ExternalAccess access) : Check("external")
{
    private const int ShownAddresses = 3;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    private static readonly Obstacle s_noRecord = new(
        "DNS has no record of", "Point these names, or a wildcard, at the gateway [external-name-missing]");

    private static readonly Obstacle s_closedPort = new(
        "nothing accepts a connection at", "Check the firewall, and that the records lead to the gateway [external-port-closed]");

    private static readonly Obstacle s_wrongCertificate = new(
        "the certificate is not valid for", "It must cover these names [external-certificate]");

    private static readonly Obstacle s_noAnswer = new(
        "the port is open, but Redis does not answer at",
        "Check that `networking.allow` has this machine's address, as the cluster sees it [external-refused]");

    public Func<string, CancellationToken, Task<IPAddress[]>> ResolveAsync { get; init; } = Dns.GetHostAddressesAsync;

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var failures = await Task.WhenAll(access.Addresses.Values.Select(address => TryAsync(context, address)));
        var explained = await BlameGatewayAsync(context, [.. failures.SelectMany(ofAddress => ofAddress)]);
        var problems = explained
            .GroupBy(failure => failure.Obstacle, failure => failure.Place)
            .Select(places => $"{places.Key.Symptom} {Abbreviate([.. places])}. {places.Key.Remedy}")
            .ToImmutableArray();
        var reached = failures.Count(ofAddress => ofAddress.Length == 0);
        var summary = $"this machine reaches {reached} of {Count(failures.Length, "external name")}";
        return access.MustBeReachable || problems.IsEmpty
            ? new(problems, summary)
            : new([], summary) { Warning = string.Join("; ", problems) };
    }

    // From outside, a gateway that is down, hung or full looks like a firewall.
    private static async Task<IEnumerable<Failure>> BlameGatewayAsync(VerificationContext context, Failure[] failures)
    {
        static bool MayBeGateway(Failure failure) => failure.Obstacle == s_closedPort || failure.Obstacle == s_noAnswer;

        if (!Array.Exists(failures, MayBeGateway))
            return failures;
        var gateway = await GatewayReport.ReadAsync(context.Deployment, CancellationToken.None);
        if (gateway?.Obstacles is not [var cause, ..])
            return failures;
        var obstacle = new Obstacle("Redis does not answer at", $"The likely cause is that {cause}");
        return failures.Select(failure => MayBeGateway(failure) ? failure with { Obstacle = obstacle } : failure);
    }

    private static string Abbreviate(string[] places)
    {
        var rest = places.Length > ShownAddresses ? $" and {Count(places.Length - ShownAddresses, "other")}" : "";
        return string.Join(", ", places.Take(ShownAddresses)) + rest;
    }

    private async Task<Failure[]> TryAsync(VerificationContext context, NodeAddress address)
    {
        IPAddress[] records;
        try
        {
            using var timeout = new CancellationTokenSource(s_timeout, context.Time);
            records = await ResolveAsync(address.Host, timeout.Token).WaitAsync(timeout.Token);
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e))
        {
            records = [];
        }

        if (records.Length == 0)
            return [new(s_noRecord, address.Host)];

        // A client may pick any record, so each must work.
        var failures = await Task.WhenAll(records.Select(record => TryAsync(context, address, record)));
        return [.. failures.OfType<Failure>()];
    }

    private static async Task<Failure?> TryAsync(VerificationContext context, NodeAddress address, IPAddress record)
    {
        var deployment = context.Deployment;
        var place = $"{address} ({record})";
        var tls = deployment.Tls ? ClientTlsOptions.ExternalOptionsFor(address.Host, deployment) : null;
        var obstacle = s_closedPort;
        try
        {
            using var timeout = new CancellationTokenSource(s_timeout, context.Time);
            await using var plain = await RawConnectionFactory.ConnectAsync($"{record}", address.Port, timeout.Token);
            obstacle = s_noAnswer;
            using var connection = new RespConnection(await RawConnectionFactory.EncryptAsync(plain, tls, timeout.Token));

            // A refusal for the missing password also shows that the path leads to a server.
            await connection.TryAskAsync(["PING"], timeout.Token);
            return null;
        }
        catch (AuthenticationException)
        {
            return new(s_wrongCertificate, place);
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.ConnectionReset)
        {
            return new(s_noAnswer, place); // the gateway was quicker to reject the connection than this side to report it
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e))
        {
            return new(obstacle, place);
        }
    }

    private sealed record Obstacle(string Symptom, string Remedy);

    private sealed record Failure(Obstacle Obstacle, string Place);
}
