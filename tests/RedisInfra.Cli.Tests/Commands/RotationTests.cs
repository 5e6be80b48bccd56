using RedisInfra.Engine;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The stack file edits that <c>redisinfra rotate</c> makes, and the users that <c>revoke</c> accepts.</summary>
public sealed class RotationTests
{
    private const string Deployments = """
        {
          "cache": {
            "topology": { "kind": "standalone" }, "platform": { "kind": "local" }, "tls": { "enabled": true, "rotation": 2 },
            "auth": { "rotation": 4, "users": { "shop": { "keys": ["*"], "rotation": 1, "acceptFormer": false }, "given": { "keys": ["*"], "password": "sixteen-characters-long", "acceptFormer": false } } }
          },
          "events": { "topology": { "kind": "cluster" }, "platform": { "kind": "docker" }, "auth": { "acceptFormer": false } },
          "open": { "topology": { "kind": "replication" }, "platform": { "kind": "docker" }, "auth": { "enabled": false } }
        }
        """;

    private static readonly StackConfig s_config = StackConfig.Read(
        new Dictionary<string, string>(StringComparer.Ordinal) { ["redisinfra:deployments"] = Deployments }, "/tmp", "dev");

    [Fact]
    public void Rotation_covers_every_deployment_with_auth_and_accepts_previous_passwords() => Assert.Equal(
        ["cache.auth.rotation=5", "cache.auth.users.shop.acceptFormer=true", "events.auth.rotation=1", "events.auth.acceptFormer=true"], Edits(new(null, null, Certificates: false)));

    [Fact]
    public void One_users_password_can_be_rotated_alone() =>
        Assert.Equal(["cache.auth.users.shop.rotation=2", "cache.auth.users.shop.acceptFormer=true"], Edits(new("cache", "shop", Certificates: false)));

    [Theory]
    [InlineData(null, false, true, true)]
    [InlineData("shop", false, true, false)]
    [InlineData("web", false, false, true)]
    [InlineData(null, true, true, false)]
    public void A_delivered_Secret_needs_a_restart_and_not_the_outputs(string? user, bool certificates, bool namesSecret, bool namesOutputs)
    {
        const string OnKubernetes = """
            { "cache": {
              "topology": { "kind": "standalone" }, "platform": { "kind": "kubernetes" }, "tls": { "enabled": true },
              "auth": { "users": { "shop": { "keys": ["*"], "namespaces": ["shop"] }, "web": { "keys": ["*"] } } } } }
            """;
        var config = StackConfig.Read(new Dictionary<string, string>(StringComparer.Ordinal) { ["redisinfra:deployments"] = OnKubernetes }, "/tmp", "dev");

        var steps = string.Concat(new Rotation(null, user, certificates).NextSteps(config, "dev"));

        Assert.Equal(namesSecret, steps.Contains("cache-redis-shop", StringComparison.Ordinal));
        Assert.Equal(namesOutputs, steps.Contains("redisinfra outputs", StringComparison.Ordinal));
    }

    [Fact]
    public void A_grace_period_revokes_the_rotated_passwords_and_restores_the_settings()
    {
        var rotation = new Rotation(null, null, Certificates: false);

        Assert.Equal(["default", "operator", "replication", "shop"], rotation.UsersOf(s_config)["cache"]);
        Assert.Equal(["cache.auth.users.shop.acceptFormer=false", "events.auth.acceptFormer=false"], Format(rotation.ClosingEdits(s_config)));
    }

    [Theory]
    [InlineData(null, "default", "cache, events ... --deployment ... [missing-option]")]
    [InlineData(null, "shopp", "`shop` ... [unknown-user]")]
    [InlineData("events", "monitor", "[unknown-user]")]
    [InlineData("open", "default", "[needs-auth]")]
    [InlineData("other", "default", "[unknown-deployment]")]
    public void A_revocation_needs_one_user_of_one_deployment(string? deployment, string user, string reason) =>
        MessageAssert.Contains(reason, Assert.Throws<CommandException>(() => RevocationRun.Choose(s_config, deployment, user)).Message);

    [Fact]
    public void Certificate_rotation_covers_deployments_with_their_own_CA() =>
        Assert.Equal(["cache.tls.rotation=3"], Edits(new(null, null, Certificates: true)));

    [Theory]
    [InlineData("other", null, false, "cache, events, open ... [unknown-deployment]")]
    [InlineData("open", null, false, "[needs-auth]")]
    [InlineData("events", null, true, "[tls-disabled]")]
    [InlineData("events", "shop", false, "--user shop: ... [unknown-user]")]
    [InlineData("cache", "shopp", false, "`shop` ... given, shop ... [unknown-user]")]
    [InlineData("cache", "given", false, "--user given: ... [external-password]")]
    public void An_impossible_rotation_is_refused_with_the_reason(string deployment, string? user, bool certificates, string reason) => MessageAssert.Verify(
        reason, Assert.Throws<CommandException>(() => Edits(new(deployment, user, certificates))).Message);

    private static IEnumerable<string> Edits(Rotation rotation) =>
        Format(rotation.Edits(s_config));

    private static IEnumerable<string> Format(IEnumerable<SettingEdit> edits) =>
        edits.Select(e => $"{string.Join('.', e.Path)}={e.Value}");
}
