using System.Text.Json.Nodes;

namespace RedisInfra.Stacks.Tests;

/// <summary>The schema rejects invalid files. The other tests use <see cref="SchemaCheckedConfig"/> to check that it accepts valid files.</summary>
public sealed class StackSchemaTests
{
    [Theory]
    [InlineData("""{ "confg": {} }""")]
    [InlineData("""{ "config": { "redisinfra:deploymets": {} } }""")]
    [InlineData("""{ "config": { "redisinfra:environment": "prod" } }""")]
    [InlineData("""{ "config": { "redisinfra:cluster": { "contxt": "x" } } }""")]
    [InlineData("""{ "config": { "redisinfra:verification": { "drills": ["crush"] } } }""")]
    [InlineData("""{ "config": { "redisinfra:verification": { "budgets": { "crash": { "writGap": "4s" } } } } }""")]
    public void A_typo_is_marked(string file) => Assert.NotEqual("", StackSchemaValidator.ErrorsOf(JsonNode.Parse(file)!));

    [Theory]
    [InlineData("""{ "memroy": { "limit": "1Gi" } }""")]
    [InlineData("""{ "memory": { "limt": "1Gi" } }""")]
    [InlineData("""{ "memory": { "limit": "12Qi" } }""")]
    [InlineData("""{ "memory": { "policy": "lru" } }""")]
    [InlineData("""{ "topology": { "kind": "sentinal" } }""")]
    [InlineData("""{ "topology": { "kind": "standalone", "replicas": 2 } }""")]
    [InlineData("""{ "topology": { "kind": "Standalone", "replicas": 2 } }""")]
    [InlineData("""{ "topology": { "kind": "cluster", "shards": 0 } }""")]
    [InlineData("""{ "topology": { "kind": "cluster", "shards": "three" } }""")]
    [InlineData("""{ "topology": { "shards": 3, "sentinels": 3 } }""")]
    [InlineData("""{ "platform": { "kind": "docker", "namespace": "redis" } }""")]
    [InlineData("""{ "topology": "sentinal" }""")]
    [InlineData("""{ "auth": { "enabled": "maybe" } }""")]
    [InlineData("""{ "auth": { "users": { "shop": { "keys": "a:*,b:*" } } } }""")]
    [InlineData("""{ "auth": { "password": { "secret": "x" } } }""")]
    [InlineData("""{ "auth": { "users": { "shop": { "key": ["*"] } } } }""")]
    [InlineData("""{ "failover": { "downAfter": 5 } }""")]
    [InlineData("""{ "networking": { "port": 80 } }""")]
    public void A_typo_in_a_deployment_is_marked_there_and_in_the_defaults(string deployment)
    {
        Assert.NotEqual("", StackSchemaValidator.ErrorsOf(JsonNode.Parse($$"""{ "config": { "redisinfra:deployments": { "x": {{deployment}} } } }""")!));
        Assert.NotEqual("", StackSchemaValidator.ErrorsOf(JsonNode.Parse($$"""{ "config": { "redisinfra:defaults": {{deployment}} } }""")!));
    }

    [Theory]
    [InlineData("""{ "encryptionsalt": "v1:x", "config": { "pulumi:disable-default-providers": ["docker"], "azure-native:location": "westeurope" } }""")]
    [InlineData("""{ "config": { "redisinfra:defaults": { "auth": { "password": { "secure": "v1:x" } }, "tls": { "minimumVersion": 1.3 }, "memory": { "limit": 268435456 } } } }""")]
    [InlineData("""{ "config": { "redisinfra:deployments": { "x": { "platform": { "image": "redis:8" } } } } }""")]
    [InlineData("""{ "name": "shop", "runtime": "dotnet", "config": { "redisinfra:defaults": { "value": { "memory": { "limit": "1Gi" } } }, "redisinfra:environment": { "default": "staging", "type": "string" } } }""")]
    [InlineData("""{ "name": "shop", "runtime": "dotnet", "config": { "redisinfra:defaults": { "memory": { "limit": "1Gi" } } } }""")]
    public void The_schema_accepts_other_valid_file_contents(string file) => Assert.Equal("", StackSchemaValidator.ErrorsOf(JsonNode.Parse(file)!));

    [Theory]
    [InlineData("""{ "value": { "memroy": {} } }""")]
    [InlineData("""{ "memroy": {} }""")]
    public void A_typo_in_the_project_defaults_is_marked(string defaults) =>
        Assert.NotEqual("", StackSchemaValidator.ErrorsOf(JsonNode.Parse($$"""{ "name": "shop", "config": { "redisinfra:defaults": {{defaults}} } }""")!));
}
