using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using Pulumi.Utilities;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>The Pulumi program. It reads its configuration from the process environment, so these tests run serially.</summary>
[Collection("process environment")]
public sealed class StackProgramTests
{
    private const string Defaults = """{ "platform": { "kind": "local" } }""";

    [Fact]
    public async Task A_stack_outputs_every_deployment_and_its_verification_target()
    {
        var outputs = await Run("""
            { "cache": { "topology": { "kind": "standalone" } }, "sessions": { "topology": { "kind": "sentinel" } } }
            """);

        var deployments = Assert.IsType<Dictionary<string, object?>>(outputs["deployments"]);
        Assert.Equal(["cache", "sessions"], deployments.Keys);
        var sessions = Assert.IsType<Dictionary<string, object?>>(deployments["sessions"]);
        Assert.Equal(
            [
                "connectionString", "endpoints", "environment", "nodes", "password", "platform", "sentinelMaster", "topology", "uri",
            ],
            sessions.Keys.Order(StringComparer.Ordinal));
        Assert.True(await Output.IsSecretAsync((Output<string>)sessions["uri"]!));

        var running = StackProgram.ReadTargets(await TargetsAsync(outputs));
        Assert.Equal(["cache", "sessions"], running.Select(r => r.Name).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task An_invalid_configuration_reports_all_errors_and_registers_nothing()
    {
        var mocks = new Mocks();
        var error = await Assert.ThrowsAnyAsync<Exception>(() => Run(
            """{ "a": { "topology": { "kind": "cluster", "shards": 2 } }, "b": { "topology": { "kind": "moon" } } }""", mocks));
        Assert.Contains("redisinfra:deployments.a.topology.shards: 2", error.Message);
        Assert.Contains("redisinfra:deployments.b.topology.kind: moon", error.Message);
        Assert.Equal(0, mocks.Registered);
    }

    [Fact]
    public async Task Deployments_on_the_same_Docker_host_share_one_provider()
    {
        var mocks = new Mocks();
        await Run("""
            { "a": { "topology": { "kind": "standalone" }, "platform": { "kind": "docker", "host": "ssh://ops@far:22" } },
              "b": { "topology": { "kind": "replication" }, "platform": { "kind": "docker", "host": "ssh://ops@far:22" } },
              "c": { "topology": { "kind": "standalone" }, "platform": { "kind": "docker" } } }
            """, mocks);

        var provider = Assert.Single(mocks.Resources, r => r.Type == "pulumi:providers:docker");
        Assert.Equal(("docker-ssh-ops-far-22", "ssh://ops@far:22"), (provider.Name, provider.Inputs["host"]));
        var containers = mocks.Resources.Where(r => r.Type == "docker:index/container:Container").ToList();
        Assert.NotEmpty(containers);
        Assert.All(containers, c => Assert.Equal(
            !c.Name!.StartsWith("c-", StringComparison.Ordinal),
            c.Provider?.Contains("docker-ssh-ops-far-22", StringComparison.Ordinal) ?? false));
    }

    [Fact]
    public async Task A_cluster_stack_without_the_kubeconfig_output_is_refused_once()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => Run(
            """{ "a": { "topology": { "kind": "standalone" }, "platform": { "kind": "kubernetes" } } }""", cluster: """{ "stack": "acme/aks/prod" }"""));

        MessageAssert.Verify("redisinfra:cluster.output: kubeconfig ... acme/aks/prod ... [kubeconfig-output-missing]", error.Message);
    }

    [Fact, Runs(Needs.Isolation)]
    public async Task A_Pulumi_CLI_that_names_no_root_directory_is_refused_as_too_old()
    {
        Environment.SetEnvironmentVariable("PULUMI_MONITOR", "unused");
        try
        {
            var error = await Assert.ThrowsAsync<RunException>(() => Deployment.TestAsync(new Mocks(), new TestOptions(), () => StackProgram.Run(RedisDeployments.OfStack)));
            Assert.EndsWith("[pulumi-too-old]", error.Message, StringComparison.Ordinal);
        }
        finally
        {
            Environment.SetEnvironmentVariable("PULUMI_MONITOR", null);
        }
    }

    [Fact]
    public async Task A_program_supplies_references_and_options_for_the_stack_files_deployments()
    {
        var mocks = new Mocks();
        var parents = new ConcurrentBag<string?>();
        ResourceTransformationResult? Record(ResourceTransformationArgs args)
        {
            if (args.Resource is Redis)
                parents.Add(args.Options.Parent?.GetResourceName());
            return null;
        }

        await Run("""{ "a": { "topology": { "kind": "standalone" }, "platform": { "kind": "kubernetes" } } }""", mocks, define: () => RedisDeployments.OfStack(
            new() { Parent = new ComponentResource("test:index:Shop", "shop"), ResourceTransformations = { Record } },
            d => d with
            {
                Platform = (KubernetesPlatform)d.Platform with { Namespace = Output.Create("generated") },
                Settings = d.Settings with { Auth = d.Settings.Auth with { ExistingSecret = Output.Create("own-passwords") } },
            }));

        Assert.Equal("shop", Assert.Single(parents));
        var set = JsonSerializer.Serialize(Assert.Single(mocks.Resources, r => r.Type == "kubernetes:apps/v1:StatefulSet").Inputs);
        Assert.Contains("\"namespace\":\"generated\"", set, StringComparison.Ordinal);
        Assert.Contains("own-passwords", set, StringComparison.Ordinal);
        Assert.DoesNotContain(mocks.Resources, r => r.Type == "kubernetes:core/v1:Namespace");
    }

    [Fact]
    public async Task A_preview_accepts_a_stack_file_whose_required_subnet_is_an_unknown_output()
    {
        var mocks = new Mocks();
        const string Deployments = """{ "a": { "topology": { "kind": "replication", "replicas": 1 }, "platform": { "kind": "azure-managed-redis", "location": "westeurope" } } }""";

        await Run(Deployments, mocks, preview: true, define: () => RedisDeployments.OfStack(
            options: null, d => d with { Platform = (AzurePlatform)d.Platform with { Network = new() { Subnet = OutputUtilities.CreateUnknown("") } } }));

        Assert.DoesNotContain("subnet", Assert.Single(mocks.Resources, r => r.Name == "a-endpoint").Inputs.Keys);
    }

    [Fact]
    public async Task The_references_callback_cannot_change_a_plain_setting()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => Run(
            """{ "a": { "topology": { "kind": "standalone" } } }""",
            define: () => RedisDeployments.OfStack(options: null, d => d with { Settings = d.Settings with { Tls = new() { Enabled = true } } })));

        MessageAssert.Contains("redisinfra:deployments.a.tls.enabled: ... [not-a-reference]", error.Message);
    }

    [Fact]
    public async Task An_output_does_not_hide_the_removal_of_a_setting_whose_name_starts_with_its_own()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => Run(
            """{ "a": { "topology": { "kind": "standalone" }, "platform": { "kind": "kubernetes", "imagePullSecrets": ["registry"] } } }""",
            define: () => RedisDeployments.OfStack(
                options: null, d => d with { Platform = (KubernetesPlatform)d.Platform with { Image = Output.Create("redis:8.2"), ImagePullSecrets = [] } })));

        MessageAssert.Contains("redisinfra:deployments.a.platform.imagePullSecrets[0]: ... [not-a-reference]", error.Message);
    }

    /// <summary>The output as Pulumi prints it.</summary>
    internal static async Task<string> TargetsAsync(IDictionary<string, object?> outputs)
    {
        var texts = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in Assert.IsType<Dictionary<string, object?>>(outputs["targets"]))
        {
            var target = Assert.IsType<Output<string>>(value);
            Assert.True(await Output.IsSecretAsync(target));
            texts[name] = await OutputUtilities.GetValueAsync(target);
        }

        return JsonSerializer.Serialize(texts);
    }

    private static async Task<IDictionary<string, object?>> Run(
        string deployments, Mocks? mocks = null, string cluster = "{}", bool preview = false, Func<RedisDeployments>? define = null)
    {
        Environment.SetEnvironmentVariable("PULUMI_CONFIG", JsonSerializer.Serialize(new Dictionary<string, string>
        {
            ["redisinfra:defaults"] = Defaults,
            ["redisinfra:cluster"] = cluster,
            ["redisinfra:deployments"] = deployments,
        }));
        try
        {
            var (_, outputs) = await Deployment.TestAsync(
                mocks ?? new Mocks(),
                new TestOptions { IsPreview = preview, ProjectName = "redisinfra", StackName = "test" },
                () => (define ?? RedisDeployments.OfStack)().Outputs);
            return outputs;
        }
        finally
        {
            Environment.SetEnvironmentVariable("PULUMI_CONFIG", null);
        }
    }

    private sealed class Mocks : IMocks
    {
        public ConcurrentBag<MockResourceArgs> Resources { get; } = [];

        public int Registered => Resources.Count;

        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
        {
            Resources.Add(args);
            var state = args.Inputs.SetItem("stdout", "").SetItem("result", "generated")
                .SetItem("outputs", ImmutableDictionary<string, object>.Empty).SetItem("secretOutputNames", ImmutableArray<string>.Empty);
            return Task.FromResult<(string?, object)>((args.Name, state));
        }

        public Task<object> CallAsync(MockCallArgs args) => Task.FromResult<object>(ImmutableDictionary<string, object>.Empty);
    }
}
