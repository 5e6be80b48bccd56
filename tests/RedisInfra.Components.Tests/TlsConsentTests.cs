using System.Collections.Immutable;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Which changes to TLS need the user's consent.</summary>
[Runs(Needs.Linux)] // the test's CA sets a file mode
public sealed class TlsConsentTests : IDisposable
{
    private static readonly SentinelTopology s_sentinel = new() { Replicas = 1, Sentinels = 3 };

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("redisinfra-consent-");

    public void Dispose() => _directory.Delete(recursive: true);

    [Theory]
    [InlineData("prefer", "require", "plain", true)]
    [InlineData("prefer", "require", "tls", false)]
    [InlineData("prefer", "require", "none", false)]
    [InlineData("prefer", "require", "one silent", true)]
    [InlineData("prefer", "require", "all silent", true)]
    [InlineData("off", "require", "plain", true)]
    [InlineData("off", "allow", "all silent", false)]
    [InlineData("allow", "prefer", "plain", true)]
    [InlineData("allow", "off", "plain", false)]
    [InlineData("require", "off", "tls", true)]
    [InlineData("require", "prefer", "tls", false)]
    public void A_step_needs_consent_unless_every_node_has_no_concerned_client(string from, string to, string clients, bool needsConsent)
    {
        var previous = SpecOf(s_sentinel, Step(from));

        var lockouts = new TlsChanges(previous, new(DeployedFiles.None, remembered: null), Step(to), []).FindUnavoidable();

        Assert.Equal(needsConsent, Judge(previous, lockouts, clients) is not null);
    }

    [Theory]
    [InlineData("tls", true)]
    [InlineData("plain", false)]
    public void Client_certificates_concern_the_clients_with_tls(string clients, bool needsConsent)
    {
        var previous = SpecOf(s_sentinel, Step("prefer"));
        var next = Step("prefer") with { ClientCertificates = ClientCertificates.Required };

        var changes = new TlsChanges(previous, new(DeployedFiles.None, remembered: null), next, [new("tls.clientCertificates", null, "required")]);

        Assert.Equal(needsConsent, Judge(previous, changes.FindUnavoidable(), clients) is not null);
    }

    /// <param name="from">The CA that signed the certificate, and after a slash the CAs of the bundle.</param>
    [Theory]
    [InlineData("a/a", "a/a", "tls", false)]
    [InlineData("a/a", "a/ab", "tls", false)]
    [InlineData("a/ab", "b/ab", "tls", false)]
    [InlineData("b/ab", "b/b", "tls", true)]
    [InlineData("b/ab", "b/b", "none", false)]
    [InlineData("a/a", "b/b", "none", true)]
    [InlineData("a/a", "b/ab", "none", true)]
    [InlineData("a/ab", "b/b", "none", true)]
    public void A_new_CA_needs_consent_unless_it_overlaps(string from, string to, string clients, bool needsConsent) =>
        Assert.Equal(needsConsent, JudgeNewCa(s_sentinel, from, to, clients) is not null);

    [Fact]
    public void A_single_node_needs_no_overlap_without_clients() => Assert.Null(JudgeNewCa(new StandaloneTopology(), "a/a", "b/b", "none"));

    [Fact]
    public void The_consent_to_one_CA_does_not_allow_the_next() =>
        Assert.NotEqual(JudgeNewCa(s_sentinel, "a/a", "b/b", "tls")!.Token, JudgeNewCa(s_sentinel, "b/b", "a/a", "tls")!.Token);

    [Fact]
    public void The_token_does_not_depend_on_the_clients()
    {
        var previous = SpecOf(s_sentinel, Step("prefer"));
        var lockouts = new TlsChanges(previous, new(DeployedFiles.None, remembered: null), Step("require"), []).FindUnavoidable().ToList();

        Assert.Equal(Judge(previous, lockouts, "plain")!.Token, Judge(previous, lockouts, "all silent")!.Token);
    }

    private static TlsSettings Step(string step) =>
        step == "off" ? new() : new() { Enabled = true, Mode = Enum.Parse<TlsMode>(step, ignoreCase: true), Port = 6479 };

    private static DeploymentSpec SpecOf(RedisTopology topology, TlsSettings tls)
    {
        var (platform, settings) = (new KubernetesPlatform(), new RedisSettings { Tls = tls });
        return Planned.Of("cache", topology, platform, settings).Describe().ToSpec();
    }

    private static Confirmation? Judge(DeploymentSpec previous, IEnumerable<Lockout> lockouts, string clients)
    {
        ImmutableArray<ClientGroup> groups = clients is "plain" or "tls" ? [new("", "shop", "default", "10.0.0.1", 1) { UsesTls = clients == "tls" }] : [];
        var connected = clients == "all silent" ? null : new ConnectedApplications(groups, clients == "one silent" ? ["cache-node-1"] : []);
        var record = new DeploymentRecord { Id = "id", Owner = new(RecordOwner.Pulumi, "project", "test"), Applied = previous };
        return lockouts.ToImmutableArray() is { IsEmpty: false } found ? LockoutGuard.Judge(record, found, connected) : null;
    }

    private Confirmation? JudgeNewCa(RedisTopology topology, string from, string to, string clients)
    {
        using var a = new TestAuthority(_directory.FullName);
        using var b = new TestAuthority(_directory.FullName);
        var issued = new Dictionary<char, TlsFiles> { ['a'] = a.Issue("a", days: 30, "localhost"), ['b'] = b.Issue("b", days: 30, "localhost") };
        RunningCertificates Of(string files) => new()
        {
            Certificate = File.ReadAllText(issued[files[0]].Certificate),
            Authority = string.Concat(files[2..].Select(ca => File.ReadAllText(issued[ca].Authority))),
            Key = "",
        };

        var tls = new TlsSettings { Enabled = true, Issuer = TlsIssuer.ExistingSecret, Source = "server", ClientCertificates = ClientCertificates.Required };
        var previous = SpecOf(topology, tls);
        var deployed = new Dictionary<string, string>
        {
            ["form/secrets/ca.crt"] = Of(from).Authority,
            ["form/secrets/tls.crt"] = Of(from).Certificate,
            ["form/secrets/tls.key"] = "",
        };
        return Judge(previous, new TlsChanges(previous, new(new(deployed), remembered: null), tls, []) { Stored = Of(to) }.FindUnavoidable(), clients);
    }
}
