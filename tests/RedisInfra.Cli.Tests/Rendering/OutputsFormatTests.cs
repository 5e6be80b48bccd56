using System.Diagnostics;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Operations;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Rendering;

/// <summary>The formats of <c>redisinfra outputs</c> that shells and Kubernetes read.</summary>
[Runs(Needs.Linux)]
public sealed class OutputsFormatTests
{
    private const string Authority = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";

    private static readonly JsonObject s_one = Outputs("cache");

    [Fact]
    public void A_shell_reads_every_exported_value_unchanged()
    {
        var script = OutputsFormat.Write("env", s_one) + "printf '%s|' \"$REDIS_URL\" \"$REDIS_PASSWORD\" \"$REDIS_CA\"";
        using var shell = Process.Start(new ProcessStartInfo("sh", ["-c", script]) { RedirectStandardOutput = true, UseShellExecute = false })!;
        Assert.Equal($"redis://:p$w'd@127.0.0.1:6379|p$w'd|{Authority}|", shell.StandardOutput.ReadToEnd());
    }

    [Fact]
    public void An_env_file_has_quotes_only_where_they_are_needed() => Assert.Equal(
        $"REDIS_HOST=127.0.0.1\nREDIS_URL='redis://:p$w'\\''d@127.0.0.1:6379'\nREDIS_PASSWORD='p$w'\\''d'\nREDIS_CA='{Authority}'\n", OutputsFormat.Write("dotenv", s_one));

    [Fact]
    public void Variables_are_prefixed_if_there_are_several_deployments()
    {
        var both = new JsonObject { ["deployments"] = new JsonObject { ["cache"] = Of("cache"), ["my-events"] = Of("my-events") } };
        Assert.Contains("CACHE_REDIS_HOST=127.0.0.1\n", OutputsFormat.Write("dotenv", both), StringComparison.Ordinal);
        Assert.Contains("export MY_EVENTS_REDIS_HOST='127.0.0.1'\n", OutputsFormat.Write("env", both), StringComparison.Ordinal);
        Assert.Equal(2, OutputsFormat.Write("k8s-secret", both).Split("\n---\napiVersion").Length);
    }

    [Fact]
    public void The_k8s_secret_format_is_a_Secret_manifest()
    {
        var secret = YamlFile.Parse(OutputsFormat.Write("k8s-secret", s_one), "secret");
        Assert.Equal(("v1", "Secret", "cache-redis"), ((string)secret["apiVersion"]!, (string)secret["kind"]!, (string)secret["metadata"]!["name"]!));
        Assert.Equal(Authority, (string)secret["stringData"]!["REDIS_CA"]!);
    }

    [Theory]
    [InlineData("env")]
    [InlineData("dotenv")]
    [InlineData("k8s-secret")]
    [InlineData("json")]
    public void A_users_outputs_have_its_login_and_no_other(string format)
    {
        var outputs = UserOutputs.Of(WithUsers("shop", "jobs"), "shop");

        var text = format == "json" ? outputs.ToJsonString() : OutputsFormat.Write(format, outputs);

        MessageAssert.Contains("REDIS_USERNAME ... shop", text);
        MessageAssert.Contains("REDIS_PASSWORD ... password-of-shop", text);
        Assert.DoesNotContain("jobs", text, StringComparison.Ordinal);
        Assert.DoesNotContain("p$w", text, StringComparison.Ordinal);
        Assert.Equal(format == "k8s-secret", text.Contains("name: cache-redis-shop", StringComparison.Ordinal));
    }

    [Fact]
    public void An_unknown_user_never_gets_the_default_login() => MessageAssert.Contains(
        "--user shpo: cache ... default, shop ... [unknown-user]",
        Assert.Throws<CommandException>(() => UserOutputs.Of(WithUsers("shop"), "shpo")).Message);

    [Fact]
    public void A_users_external_outputs_have_its_own_login()
    {
        var outputs = WithUsers("shop");
        Assert.Equal("not-exposed", Assert.Throws<CommandException>(() => ExternalOutputs.Of(outputs)).Code);
        var cache = outputs["deployments"]!["cache"]!;
        cache["external"] = JsonNode.Parse("""{ "environment": { "REDIS_URL": "redis://default@outside" } }""");
        cache["users"]!["shop"]!["external"] = JsonNode.Parse("""{ "environment": { "REDIS_URL": "redis://shop@outside" } }""");

        var external = UserOutputs.Of(ExternalOutputs.Of(outputs), "shop");

        Assert.Equal("REDIS_URL=redis://shop@outside\n", OutputsFormat.Write("dotenv", external));
        Assert.DoesNotContain("default@", UserOutputs.Of(outputs, "shop").ToJsonString(), StringComparison.Ordinal);
    }

    private static JsonObject WithUsers(params string[] names)
    {
        var (outputs, users) = (Outputs("cache"), new JsonObject());
        foreach (var name in names)
            users[name] = new JsonObject { ["environment"] = new JsonObject { ["REDIS_USERNAME"] = name, ["REDIS_PASSWORD"] = $"password-of-{name}" } };
        outputs["deployments"]!["cache"]!["users"] = users;
        return outputs;
    }

    private static JsonObject Outputs(string name) => new() { ["deployments"] = new JsonObject { [name] = Of(name) } };

    private static JsonObject Of(string name) => new()
    {
        ["topology"] = name,
        ["environment"] = new JsonObject
        {
            ["REDIS_HOST"] = "127.0.0.1",
            ["REDIS_URL"] = "redis://:p$w'd@127.0.0.1:6379",
            ["REDIS_PASSWORD"] = "p$w'd",
            ["REDIS_CA"] = Authority,
        },
    };
}
