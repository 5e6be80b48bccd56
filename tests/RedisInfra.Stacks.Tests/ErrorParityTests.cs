using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>A stack file and a user's own program get the same errors for the same deployments.</summary>
public sealed class ErrorParityTests
{
    private const string Password = "sh, \"ort";

    [Fact]
    public Task An_invalid_name_gets_the_same_error() => AssertSameErrors(
        "Bad_Name", """{ "topology": { "kind": "standalone" } }""", new() { Topology = new StandaloneTopology(), Platform = new LocalPlatform() });

    [Fact]
    public Task An_invalid_topology_gets_the_same_error() => AssertSameErrors(
        "a", """{ "topology": { "kind": "cluster", "shards": 2 } }""", new() { Topology = new ClusterTopology { Shards = 2 }, Platform = new LocalPlatform() });

    [Fact]
    public Task An_invalid_platform_gets_the_same_error() => AssertSameErrors(
        "a",
        """{ "topology": { "kind": "cluster" }, "platform": { "kind": "kubernetes", "alias": "db\n" } }""",
        new() { Topology = new ClusterTopology(), Platform = new KubernetesPlatform { Alias = "db\n" } });

    [Fact]
    public Task An_invalid_password_gets_the_same_error() => AssertSameErrors(
        "a",
        $$"""{ "topology": { "kind": "standalone" }, "auth": { "password": {{JsonSerializer.Serialize(Password)}} } }""",
        new() { Topology = new StandaloneTopology(), Platform = new LocalPlatform(), Settings = new() { Auth = new() { Password = Output.CreateSecret(Password) } } });

    [Fact]
    public Task Invalid_users_get_the_same_errors() => AssertSameErrors(
        "a",
        """{ "topology": { "kind": "standalone" }, "auth": { "disabledCommands": ["get"], "users": { "Shop": { "keys": ["a b"], "commands": "all" } } } }""",
        new()
        {
            Topology = new StandaloneTopology(),
            Platform = new LocalPlatform(),
            Settings = new()
            {
                Auth = new() { DisabledCommands = ["get"], Users = { ["Shop"] = new() { Keys = ["a b"], Commands = ["all"] } } },
            },
        });

    [Fact]
    public Task An_invalid_user_password_gets_the_same_error() => AssertSameErrors(
        "a",
        $$"""{ "topology": { "kind": "standalone" }, "auth": { "users": { "shop": { "keys": ["shop:*"], "password": {{JsonSerializer.Serialize(Password)}} } } } }""",
        new()
        {
            Topology = new StandaloneTopology(),
            Platform = new LocalPlatform(),
            Settings = new() { Auth = new() { Users = { ["shop"] = new() { Keys = ["shop:*"], Password = Output.CreateSecret(Password) } } } },
        });

    [Fact]
    public Task An_invalid_port_gets_the_same_error() => AssertSameErrors(
        "a",
        """{ "topology": { "kind": "cluster" }, "networking": { "port": 60000 } }""",
        new() { Topology = new ClusterTopology(), Platform = new LocalPlatform(), Settings = new() { Networking = new() { Port = 60000 } } });

    [Fact]
    public Task Conflicting_deployments_get_the_same_error()
    {
        var args = new RedisArgs { Topology = new StandaloneTopology(), Platform = new LocalPlatform() };
        return AssertSameErrors(
            """{ "a": { "topology": { "kind": "standalone" } }, "b": { "topology": { "kind": "standalone" } } }""",
            () => { _ = (new Redis("a", args), new Redis("b", args)); });
    }

    [Fact]
    public void An_invalid_default_port_is_reported_under_defaults()
    {
        var error = Assert.Single(StackFileErrors(
            """{ "a": { "topology": { "kind": "cluster" } } }""", """{ "platform": { "kind": "local" }, "networking": { "port": 60000 } }"""));
        MessageAssert.Verify("redisinfra:defaults.networking.port: 60000: ... 1024 ... 55522", error.ToString());
    }

    private static Task AssertSameErrors(string name, string deployment, RedisArgs args) =>
        AssertSameErrors($$"""{ "{{name}}": {{deployment}} }""", () => { _ = new Redis(name, args); });

    private static async Task AssertSameErrors(string deployments, Action program)
    {
        var errors = StackFileErrors(deployments, """{ "platform": { "kind": "local" } }""");
        var programError = await Assert.ThrowsAnyAsync<Exception>(() => Deployment.TestAsync(new Mocks(), new TestOptions { IsPreview = false }, program));
        Assert.NotEmpty(errors);
        Assert.All(errors, error =>
        {
            // C# spells the paths differently.
            Assert.Contains((error with { Path = "" }).Describe(), programError.Message.Replace("`Settings.", "`", StringComparison.Ordinal), StringComparison.OrdinalIgnoreCase);
        });
    }

    private static ImmutableArray<SettingError> StackFileErrors(string deployments, string defaults)
    {
        var config = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["redisinfra:defaults"] = defaults,
            ["redisinfra:deployments"] = deployments,
        };
        return Assert.Throws<SettingsException>(() => SchemaCheckedConfig.Read(config, FileSystem.Root, "test")).Errors;
    }

    private sealed class Mocks : IMocks
    {
        // A generated password must have a value. Otherwise a second exception races with the refusal, and the SDK reports only the first.
        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args) =>
            Task.FromResult<(string?, object)>((args.Name, args.Inputs.SetItem("result", "a-generated-password")));

        public Task<object> CallAsync(MockCallArgs args) => Task.FromResult<object>(ImmutableDictionary<string, object>.Empty);
    }
}
