using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>A value that may be a secret is described by its type.</summary>
public sealed class WrongTypeTests
{
    [Theory]
    [InlineData("""  "waivers": { "shortPassword": true }  """, "waivers.shortPassword", "a boolean")]
    [InlineData("""  "waivers": { "shortPassword": false }  """, "waivers.shortPassword", "a boolean")]
    [InlineData("""  "auth": { "password": 31337 }  """, "auth.password", "a number")]
    [InlineData("""  "auth": { "password": ["31337"] }  """, "auth.password", "a list")]
    [InlineData("""  "auth": { "password": { "value": "31337" } }  """, "auth.password", "an object")]
    [InlineData("""  "modules": [null]  """, "modules[0]", "an empty value")]
    [InlineData("""  "auth": "31337"  """, "auth", "a string")]
    [InlineData("""  "auth": { "users": { "web": "31337" } }  """, "auth.users.web", "a string")]
    [InlineData("""  "auth": { "users": [{ "password": "31337" }] }  """, "auth.users", "a list")]
    public void The_error_names_the_type_and_not_the_value(string setting, string path, string found)
    {
        var config = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["redisinfra:deployments"] = $$"""{ "cache": { "topology": { "kind": "standalone" }, "platform": { "kind": "local" }, {{setting}} } }""",
        };

        var errors = Assert.Throws<SettingsException>(() => SchemaCheckedConfig.Read(config, FileSystem.Root, "test")).Errors;

        var error = Assert.Single(errors, each => each.Code == "wrong-type");
        Assert.Equal(($"redisinfra:deployments.cache.{path}", found), (error.Path, error.Found));
        Assert.DoesNotContain("31337", string.Concat(errors), StringComparison.Ordinal);
    }
}
