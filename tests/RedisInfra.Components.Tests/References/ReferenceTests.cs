using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Reflection;
using System.Text.Json;
using Pulumi;
using Pulumi.Random;
using Pulumi.Testing;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Azure;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Every setting that is marked as a reference takes another resource's output.</summary>
public sealed class ReferenceTests
{
    public static TheoryData<string> Samples { get; } = [.. ReferenceSamples.Names];

    [Fact]
    public void Every_reference_takes_an_output_and_a_sample()
    {
        var sampled = ReferenceSamples.Names.SelectMany(name => ReferencesIn(ReferenceSamples.Of(name))).Select(each => NameOf(each.Setting.Property)).ToHashSet();
        var marked = new[] { typeof(RedisSettings), typeof(Redis) }.SelectMany(type => type.Assembly.GetTypes())
            .SelectMany(type => type.GetProperties(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly))
            .Where(property => property.IsDefined(typeof(ReferenceAttribute))).ToList();

        Assert.NotEmpty(marked);
        Assert.All(marked, property =>
        {
            Assert.StartsWith(nameof(SettingsText), property.PropertyType.Name, StringComparison.Ordinal);
            Assert.Contains(NameOf(property), sampled);
        });
    }

    [Theory]
    [MemberData(nameof(Samples))]
    public async Task Outputs_give_the_same_resources_as_plain_values(string sample)
    {
        var plain = await RunAsync(sample, preview: false, args => args);
        var referenced = await RunAsync(sample, preview: false, args => WithOutputs(args, Output.Create));

        Assert.Equal(plain.Select(Describe), referenced.Select(Describe));
    }

    [Theory]
    [MemberData(nameof(Samples))]
    public async Task A_preview_with_unknown_references_lists_every_child_and_no_placeholder(string sample)
    {
        var plain = await RunAsync(sample, preview: true, args => args);
        var unknown = await RunAsync(sample, preview: true, args => WithOutputs(args, OutputUtilities.CreateUnknown));

        Assert.Equal(plain.Select(resource => (resource.Type, resource.Name)), unknown.Select(resource => (resource.Type, resource.Name)));
        Assert.All(unknown, resource => Assert.DoesNotContain(Placeholder.Text, Describe(resource), StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task Dependency_and_secrecy_reach_the_children()
    {
        var children = new ConcurrentDictionary<string, ResourceTransformationArgs>();
        Redis? redis = null;
        RandomPassword? source = null;
        await Deployment.TestAsync(new RecordingMocks(), new TestOptions { IsPreview = false }, () =>
        {
            source = new("source", new() { Length = 8 });
            var parent = new ComponentResource("test:index:Parent", "parent", new ComponentResourceOptions { ResourceTransformations = { Record } });
            redis = new("orders", OnKubernetes(new() { Namespace = source.Result }), new() { Parent = parent });
        });

        var set = children["kubernetes:apps/v1:StatefulSet"];
        var metadata = await Deployed.Value(((Pulumi.Kubernetes.Types.Inputs.Apps.V1.StatefulSetArgs)set.Args).Metadata.ToOutput());
        Assert.Equal("secret-of-source", await Deployed.Value(metadata.Namespace.ToOutput()));
        Assert.True(await Output.IsSecretAsync(metadata.Namespace.ToOutput()));
        Assert.False(await Output.IsSecretAsync(metadata.Name.ToOutput()));
        Assert.Contains(source, await Deployed.Value(set.Options.DependsOn.ToOutput()));
        Assert.True(await Output.IsSecretAsync(redis!.Endpoints));

        ResourceTransformationResult? Record(ResourceTransformationArgs args)
        {
            children[args.Resource.GetResourceType()] = args;
            return null;
        }
    }

    [Fact]
    public async Task The_constructor_does_not_wait_and_DependsOn_covers_the_later_children()
    {
        var mocks = new RecordingMocks();
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () =>
        {
            var name = new TaskCompletionSource<string>();
            var redis = new Redis("orders", OnKubernetes(new() { Namespace = Output.Create(name.Task) }));
            _ = new RandomPassword("application", new() { Length = 8 }, new() { DependsOn = { redis } });
            name.SetResult("shop");
        });

        Assert.NotEmpty(mocks.OfType("kubernetes:batch/v1:Job"));
        Assert.Equal("application", mocks.Resources.Last().Name);
    }

    [Theory]
    [InlineData("Not_A_Name", false, "orders.Platform.Namespace: Not_A_Name: ")]
    [InlineData("Not_A_Name", true, "orders.Platform.Namespace: [secret]: ")]
    [InlineData(null, false, "[null-argument]")]
    [InlineData("?", false, "[reference-unknown]")]
    public async Task A_bad_value_is_refused_once_and_before_any_child(string? value, bool isSecret, string expected)
    {
        var mocks = new RecordingMocks();
        var error = await Assert.ThrowsAsync<RunException>(() => Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () =>
        {
            var output = value == "?" ? OutputUtilities.CreateUnknown("") : isSecret ? Output.CreateSecret(value!) : Output.Create(value!);
            _ = new Redis("orders", OnKubernetes(new() { Namespace = output }));
        }));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.All(mocks.Resources, resource => Assert.Equal("orders", resource.Name));
    }

    [Fact]
    public async Task A_preview_still_refuses_what_does_not_depend_on_an_unknown_value()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => Deployment.TestAsync(new RecordingMocks(preview: true), new TestOptions(), () =>
            _ = new Redis("orders", OnKubernetes(new() { Namespace = OutputUtilities.CreateUnknown(""), Image = "redis:latest" }))));

        Assert.Contains("orders.Platform.Image: redis:latest: ", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reference_to_another_setting_does_not_pin_the_image()
    {
        var deployed = await Deployed.Of(new StandaloneTopology(), new(), platform: new KubernetesPlatform { Labels = { ["team"] = Output.Create("shop") } });

        Assert.NotNull(deployed.Redis.Resolved.Platform.ServerChoice);
    }

    [Fact]
    public async Task A_list_has_plain_items_beside_outputs()
    {
        var deployed = await Deployed.Of(
            new StandaloneTopology(),
            new() { Auth = new() { ExistingSecret = Output.Create("generated-passwords") } },
            platform: new KubernetesPlatform
            {
                ImagePullSecrets = ["first", Output.Create("second")],
                Labels = { ["team"] = Output.Create("shop") },
            });

        var account = Describe(Assert.Single(deployed.Mocks.OfType("kubernetes:core/v1:ServiceAccount")));
        Assert.Contains("""[{"name":"first"},{"name":"second"}]""", account, StringComparison.Ordinal);
        Assert.Contains("\"team\":\"shop\"", account, StringComparison.Ordinal);
        Assert.Contains("generated-passwords", Describe(Assert.Single(deployed.Mocks.OfType("kubernetes:apps/v1:StatefulSet"))), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Prometheus_waits_for_its_image()
    {
        var mocks = new RecordingMocks();
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () => _ = new PrometheusServer("metrics", new()
        {
            Deployments =
            [
                new Redis("orders", new()
                {
                    Topology = new StandaloneTopology(),
                    Platform = new DockerPlatform { PrometheusImage = Output.Create("mirror/prometheus:v3.5.0") },
                    Settings = new() { Monitoring = new() { Enabled = true } },
                }),
            ],
        }));

        Assert.Equal("mirror/prometheus:v3.5.0", Assert.Single(mocks.Resources, resource => resource.Name == "metrics-image").Inputs["name"]);
    }

    private static RedisArgs OnKubernetes(KubernetesPlatform platform) => new() { Topology = new StandaloneTopology(), Platform = platform };

    private static string NameOf(PropertyInfo property) => $"{property.DeclaringType!.Name}.{property.Name}";

    private static string Describe(MockResourceArgs resource) => $"{resource.Type} {resource.Name} {JsonSerializer.Serialize(resource.Inputs)}";

    /// <summary>The references that have a plain value, each with its record.</summary>
    private static List<(object Group, SettingProperty Setting)> ReferencesIn(object args) =>
    [
        .. from section in args is RedisArgs redis ? [redis.Platform, redis.Settings] : new object[] { ((AksClusterArgs)args).Settings }
           from entry in new SettingEntry("", section).Walk()
           from child in entry.Children
           where child.Setting?.Reference is not null && (child.Value is string { Length: > 0 } || child.Children.Any())
           select (entry.Value!, child.Setting!),
    ];

    /// <summary>Moves each reference's plain value into an output.</summary>
    private static object WithOutputs(object args, Func<string, Output<string>> output)
    {
        foreach (var (group, setting) in ReferencesIn(args))
        {
            setting.Property.SetValue(group, setting.GetValue(group) switch
            {
                ImmutableArray<string> list => (SettingsTextList)(InputList<string>)list.Select(output).ToArray(),
                ImmutableSortedDictionary<string, string> map => new SettingsTextMap { [map.Single().Key] = output(map.Single().Value) },
                var text => (object)(SettingsText)output((string)text!),
            });
        }

        return args;
    }

    /// <summary>Returns the component and its children, without the one that only holds <c>DependsOn</c>.</summary>
    private static async Task<List<MockResourceArgs>> RunAsync(string sample, bool preview, Func<object, object> change)
    {
        var (azure, others) = (new AzureMocks(preview), new RecordingMocks(preview));
        var kubeconfig = AzureMocks.Map(("name", "clusterUser"), ("value", Convert.ToBase64String("apiVersion: v1"u8)));
        azure.Existing["listManagedClusterUserCredentials"] = AzureMocks.Map(("kubeconfigs", ImmutableArray.Create<object>(kubeconfig)));
        var monitored = new RedisArgs
        {
            Topology = new StandaloneTopology(),
            Platform = new KubernetesPlatform(),
            Settings = new() { Auth = new() { Enabled = false }, Monitoring = new() { Enabled = true } },
        };
        var isOnAzure = ReferenceSamples.Of(sample) is AksClusterArgs or RedisArgs { Platform: AzurePlatform };
        await Deployment.TestAsync(isOnAzure ? azure : others, new TestOptions { IsPreview = preview }, () =>
        {
            var args = change(ReferenceSamples.Of(sample));
            var options = new ComponentResourceOptions { Providers = { new Pulumi.Docker.Provider("daemon") } };
            if (args is RedisArgs redis)
                _ = new Redis("orders", redis, options);
            else
                new AksCluster("aks", (AksClusterArgs)args).AddAlerts(new("orders", monitored));
        });
        return
        [
            .. azure.Resources.Concat(others.Resources).Where(resource => resource.Type != "random:index/randomId:RandomId")
                .OrderBy(resource => $"{resource.Type} {resource.Name}", StringComparer.Ordinal),
        ];
    }
}
