using System.Buffers.Text;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Azure.Core;
using Azure.Identity;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>Every test supplies its own credential, so none can contact Azure.</summary>
public sealed class EntraSignInTests
{
    private const string Identity = "6f9619ff-8b86-d011-b42d-00c04fc964ff";

    private static readonly string s_token = TokenOf($$"""{"aud":"redis","oid":"{{Identity}}"}""");

    [Fact, Runs(Needs.Redis, Needs.Isolation)]
    public async Task A_service_without_keys_is_verified_with_a_token_that_the_report_does_not_show()
    {
        var port = FreePort();
        using var server = Process.Start(
            new ProcessStartInfo("redis-server", ["-"]) { RedirectStandardInput = true, RedirectStandardOutput = true, UseShellExecute = false })!;
        try
        {
            await server.StandardInput.WriteAsync($"bind 127.0.0.1\nport {port}\nsave \"\"\nuser default off\nuser {Identity} on >{s_token} ~* &* +@all\n");
            server.StandardInput.Close();
            var credential = new FakeCredential(() => s_token);

            // The checks retry until the server answers.
            var report = await VerificationRun.Create(TimeProvider.System, RestoreDrill.RunFreshAsync, new(() => credential))
                .RunAsync([Service(port)], new([]), new(_ => { }, _ => { }), CancellationToken.None);

            var verified = report.Deployments["cache"];
            Assert.Equal(
                ["ping", "password", "read-write"],
                verified.Checks.Where(check => check.Status == VerificationStatus.Passed).Select(check => check.Name));
            Assert.Single(verified.Facts!.Servers);
            Assert.Equal("https://redis.azure.com/.default", credential.Scope);
            Assert.DoesNotContain(s_token, JsonSerializer.Serialize(report), StringComparison.Ordinal);
        }
        finally
        {
            server.Kill();
        }
    }

    [Fact]
    public async Task No_credential_is_created_for_a_deployment_that_needs_no_token()
    {
        var signIn = new EntraSignIn(() => throw new InvalidOperationException("a credential was created"));
        RunningDeployment[] deployments = [Service(1) with { Service = null }, Service(1) with { Service = new(), Password = "key" }];

        foreach (var deployment in deployments)
            Assert.Same(deployment, await signIn.ApplyAsync(deployment, CancellationToken.None));
    }

    [Theory]
    [InlineData(null, "[entra-token-unavailable]")]
    [InlineData("not json", "[entra-token-unavailable]")]
    [InlineData("{}", "[entra-token-unavailable]")]
    [InlineData(
        """{"oid":"7f9619ff-8b86-d011-b42d-00c04fc964ff"}""",
        "7f9619ff-8b86-d011-b42d-00c04fc964ff ... platform.access.entra ... [identity-not-assigned]")]
    public async Task Without_a_usable_token_the_deployment_gets_the_reason(string? claims, string reason)
    {
        var credential = new FakeCredential(() => claims is null ? throw new CredentialUnavailableException("not signed in") : TokenOf(claims));

        var deployment = await new EntraSignIn(() => credential).ApplyAsync(Service(1), CancellationToken.None);

        Assert.Null(deployment.Password);
        MessageAssert.Contains(reason, deployment.Service!.TokenFailure!);
    }

    [Fact]
    public async Task The_outputs_of_an_earlier_release_name_no_identities_so_any_token_is_tried()
    {
        var earlier = Service(1) with { Service = new() { NeedsToken = true } };

        var deployment = await new EntraSignIn(() => new FakeCredential(() => s_token)).ApplyAsync(earlier, CancellationToken.None);

        Assert.Equal((Identity, s_token), (deployment.User, deployment.Password));
    }

    private static string TokenOf(string claims) => $"header.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(claims))}.signature";

    private static RunningDeployment Service(int port) => RunningDeployment.FromJson(new RunningDeployment
    {
        Name = "cache",
        Topology = "standalone",
        Platform = "azure-managed-redis",
        Shape = new StandaloneTopology().Shape(new()),
        Nodes = [new() { Name = "cache", Kind = NodeKind.Data, Role = NodeRole.Primary, Host = "127.0.0.1", Port = port }],
        Service = new() { NeedsToken = true, Writers = [Identity.ToUpperInvariant()] },
    }.ToJson());

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private sealed class FakeCredential(Func<string> token) : TokenCredential
    {
        public string? Scope { get; private set; }

        public override AccessToken GetToken(TokenRequestContext requestContext, CancellationToken cancellationToken)
        {
            Scope = requestContext.Scopes.Single();
            return new(token(), DateTimeOffset.MaxValue);
        }

        public override ValueTask<AccessToken> GetTokenAsync(TokenRequestContext requestContext, CancellationToken cancellationToken) =>
            ValueTask.FromResult(GetToken(requestContext, cancellationToken));
    }
}
