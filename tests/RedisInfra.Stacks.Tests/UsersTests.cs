using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>ACL users in a stack file.</summary>
public sealed class UsersTests
{
    [Theory]
    [InlineData("""{ "keys": ["shop:*"] }""", "readwrite")]
    [InlineData("""{ "keys": ["shop:*"], "commands": "queue" }""", "queue")]
    [InlineData("""{ "keys": ["shop:*"], "commands": ["read", "+@hash", "-hscan"] }""", "read +@hash -hscan")]
    public void Commands_accept_a_single_value_or_a_list(string user, string commands) => Assert.Equal(
        commands, string.Join(' ', Read($$"""{ "shop": {{user}} }""").Settings.Auth.Users["shop"].Commands));

    [Fact]
    public void Users_are_merged_with_the_defaults_key_by_key()
    {
        var users = Read("""{ "shop": { "keys": ["store:*"] }, "own": { "keys": ["own:*"] } }""", """{ "shop": { "keys": ["shop:*"], "commands": "read" } }""")
            .Settings.Auth.Users;
        Assert.Equal(["own", "shop"], users.Keys);
        Assert.Equal("store:*", Assert.Single(users["shop"].Keys));
        Assert.Equal("read", Assert.Single(users["shop"].Commands));
    }

    [Theory]
    [InlineData("""{ "shop": { "keys": ["a b"] } }""", "auth.users.shop.keys[0]: a b: ... [invalid-pattern]")]
    [InlineData("""{ "shop": { "keys": "a:*,b:*" } }""", "auth.users.shop.keys: a:*,b:*: ... [wrong-type]")]
    [InlineData("""{ "shop": { "key": ["shop:*"] } }""", "auth.users.shop.key: ... `keys` ... [unknown-key]")]
    [InlineData("""{ "shop": { "keys": ["*"], "commands": "readonly" } }""", "auth.users.shop.commands[0]: readonly: ... queue ... [invalid-acl-rule]")]
    [InlineData("""{ "shop": { "keys": ["*"], "commands": { "get": true } } }""", "auth.users.shop.commands: {")]
    [InlineData("""{ "shop": null, "operator": { "keys": ["*"] } }""", "auth.users.operator: operator: ... [reserved-name]")]
    [InlineData("""{ "shop": { "keys": ["*"], "password": "two words" } }""", "auth.users.shop.password: ... 128 ... [invalid-password]")]
    [InlineData("""{ "shop": { "keys": ["*"], "password": "\uFEFFa-password-of-my-own" } }""", "auth.users.shop.password: ... [secret-encoding]")]
    [InlineData("""["shop"]""", "auth.users: a list: ... [wrong-type]")]
    public void An_invalid_user_setting_is_reported_with_its_path(string users, string error)
    {
        MessageAssert.Verify($"redisinfra:deployments.x.{error}", Refused(users, "{}"));
        MessageAssert.Contains($"redisinfra:defaults.{error}", Refused("{}", users));
    }

    [Fact]
    public void A_placeholder_is_refused_as_the_password_but_allowed_as_the_previous_one()
    {
        var error = Refused("""{ "shop": { "keys": ["*"], "password": "${SHOP_PASSWORD}" } }""", "{}");
        MessageAssert.Contains("auth.users.shop.password: ... previousPassword ... [secret-placeholder]", error);
        Assert.DoesNotContain("SHOP_PASSWORD", error, StringComparison.Ordinal);

        var moving = Read("""{ "shop": { "keys": ["*"], "password": "k3Vw9QzLr7Xb2NfT5hYc", "previousPassword": "${SHOP_PASSWORD}" } }""");
        Assert.Equal("${SHOP_PASSWORD}", moving.Passwords["shop"].Previous?.Value);
    }

    private static string Refused(string users, string defaults) =>
        Assert.Throws<SettingsException>(() => Read(users, defaults)).Message;

    private static DeploymentConfig Read(string users, string defaults = "{}") => Assert.Single(SchemaCheckedConfig.Read(
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["redisinfra:defaults"] = $$"""{ "platform": { "kind": "local" }, "auth": { "users": {{defaults}} } }""",
            ["redisinfra:deployments"] = $$"""{ "x": { "topology": { "kind": "standalone" }, "auth": { "users": {{users}} } } }""",
        },
        FileSystem.Root, "test").Deployments);
}
