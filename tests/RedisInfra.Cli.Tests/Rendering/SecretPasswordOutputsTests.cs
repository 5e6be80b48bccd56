using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Rendering;

/// <summary>The passwords that <c>outputs --show-secrets</c> adds from an existing Secret. The Kubernetes tests read a real one.</summary>
public sealed class SecretPasswordOutputsTests
{
    private static readonly RunningDeployment s_live = new()
    {
        Name = "cache",
        Topology = "sentinel",
        Platform = "kubernetes",
        Shape = new SentinelTopology().Shape(new RedisSettings()),
        Nodes = [],
        Password = "main",
        Users = ImmutableSortedDictionary<string, RunningUser>.Empty
            .Add("shop", new() { Password = "a@b/c", Settings = new() })
            .Add("late", new() { Settings = new() }),
    };

    private static JsonObject Outputs => JsonNode.Parse("""
        { "deployments": { "cache": {
          "uri": "redis://inside:6379", "environment": {},
          "users": {
            "late": {},
            "shop": {
              "uri": "redis://shop@inside:6379", "connectionString": "inside:26379,user=shop", "environment": { "SENTINEL_USERNAME": "shop" },
              "external": { "uri": "rediss://shop@outside:30000", "environment": {} } } } } } }
        """)!.AsObject();

    [Fact]
    public void Each_login_gets_its_own_password_wherever_a_generated_one_would_be()
    {
        var cache = SecretPasswordOutputs.Of(Outputs, [s_live], "shop")["deployments"]!["cache"]!;

        var shop = cache["users"]!["shop"]!;
        Assert.Equal("redis://default:main@inside:6379", (string?)cache["environment"]!["REDIS_URL"]);
        Assert.Null(cache["environment"]!["SENTINEL_PASSWORD"]);
        Assert.Equal("redis://shop:a%40b%2Fc@inside:6379", (string?)shop["uri"]);
        Assert.Equal("rediss://shop:a%40b%2Fc@outside:30000", (string?)shop["external"]!["environment"]!["REDIS_URL"]);
        Assert.Equal("inside:26379,user=shop,password=a@b/c", (string?)shop["connectionString"]);
        Assert.All(
            [shop["password"], shop["environment"]!["REDIS_PASSWORD"], shop["environment"]!["SENTINEL_PASSWORD"]],
            password => Assert.Equal("a@b/c", (string?)password));
    }

    [Theory]
    [InlineData("late")]
    [InlineData(null)]
    public void A_user_that_the_Secret_lacks_is_an_error(string? user)
    {
        var error = Assert.Throws<CommandException>(() => SecretPasswordOutputs.Of(Outputs, [s_live], user));

        MessageAssert.Contains("user late ... `redis-password-late` ... [secret-missing]", error.Message);
    }
}
