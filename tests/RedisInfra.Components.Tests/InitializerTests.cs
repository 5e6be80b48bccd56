using System.Collections.Immutable;
using System.Reflection;
using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>How a C# program writes sizes, durations, lists and maps (docs/how-to/csharp.md).</summary>
public sealed class InitializerTests
{
    [Fact]
    public void A_size_is_a_string()
    {
        var memory = new MemorySettings { Limit = "512Mi", MaxMemory = "256mb", ReplicaBuffer = "1.5Gi" };
        var storage = new StorageSettings { Size = "8Gi", SentinelSize = "500M" };

        Assert.Equal(new() { Limit = new(512 << 20), MaxMemory = new(256 << 20), ReplicaBuffer = new(3 << 29) }, memory);
        Assert.Equal(new() { Size = new(8L << 30), SentinelSize = new(500_000_000) }, storage);
    }

    [Theory]
    [InlineData(false)]
    public void An_optional_size_can_still_be_null(bool isSet)
    {
        MemorySize? fromSize = isSet ? MemorySize.Mebibytes(1) : null;
        MemorySize? fromText = isSet ? "1Mi" : null;

        Assert.Null(fromSize);
        Assert.Null(fromText);
    }

    [Theory]
    [InlineData("512 megs", "such as 256Mi")]
    [InlineData("512m", "write 512Mi")]
    [InlineData("", "such as 256Mi")]
    public void An_invalid_size_names_the_value_and_the_accepted_forms(string text, string remedy)
    {
        var error = Assert.Throws<FormatException>(() => new MemorySettings { Limit = text });

        Assert.StartsWith($"\"{text}\" ", error.Message);
        Assert.Contains(remedy, error.Message);
        Assert.EndsWith("[wrong-type]", error.Message);
        Assert.Equal(error.Message, Assert.Throws<FormatException>(() => new MemorySettings { MaxMemory = text }).Message);
    }

    [Fact]
    public void A_duration_is_parsed_as_in_a_stack_file()
    {
        Assert.Equal(TimeSpan.FromSeconds(90), Duration.Parse("1m30s"));
        Assert.Contains("\"5\" has no unit", Assert.Throws<FormatException>(() => Duration.Parse("5")).Message);
    }

    [Fact]
    public void A_map_takes_both_initializers_and_has_the_order_of_a_stack_file()
    {
        var indexed = new DockerPlatform { Labels = new SettingsMap<string> { ["a"] = "1", ["B"] = "2" } };
        var added = new DockerPlatform { Labels = new SettingsMap<string> { { "B", "2" }, { "a", "1" } } };

        Assert.Equal("""{"B":"2","a":"1"}""", JsonSerializer.Serialize(indexed.Labels));
        Assert.Equal(indexed.Labels, added.Labels);
    }

    [Fact]
    public void A_setting_keeps_its_entries_when_the_map_changes()
    {
        var labels = new SettingsMap<string> { ["team"] = "shop" };
        var platform = new DockerPlatform { Labels = labels };
        labels["team"] = "search";

        Assert.Equal("shop", platform.Labels["team"].Value);
        Assert.Empty(new DockerPlatform().Labels);
    }

    [Fact]
    public async Task A_program_with_the_short_forms_deploys()
    {
        Redis? redis = null;
        await Deployment.TestAsync(new RecordingMocks(), new TestOptions { IsPreview = false }, () =>
        {
            redis = new Redis("orders", new RedisArgs
            {
                Topology = new SentinelTopology(),
                Platform = new KubernetesPlatform
                {
                    NodeSelector = new SettingsMap<string> { ["pool"] = "redis" },
                    Labels = { { "team", "shop" } },
                    ImagePullSecrets = ["registry"],
                },
                Settings = new()
                {
                    Memory = new() { Limit = "512Mi" },
                    Failover = new() { DownAfter = Duration.Parse("5s") },
                    Directives = new SettingsMap<DirectiveValue> { ["maxclients"] = 5000, ["notify-keyspace-events"] = "Ex" },
                    ExtraDirectives = new SettingsMap<DirectiveValue> { ["max-new-connections-per-cycle"] = 20 },
                    Auth = new() { Users = { ["web"] = new() { Keys = { "web:*" }, Password = Output.CreateSecret("the-password-of-web"), PreviousPassword = "the-previous-password" } } },
                },
            });
        });

        Assert.Equal("the-password-of-web", await Deployed.Value(redis!.Users["web"].Password));
    }

    [Fact]
    public void The_one_map_without_string_keys_takes_an_initializer()
    {
        var budgets = new DrillBudgets { Own = { [DrillKind.Crash] = new() { WriteGap = Duration.Parse("8s") } } };

        Assert.Equal(TimeSpan.FromSeconds(8), budgets.Of(DrillKind.Crash).WriteGap);
    }

    [Fact]
    public void An_initializer_replaces_a_default_that_has_items()
    {
        Assert.Equal(["read"], new UserSettings { Commands = { "read" } }.Commands);
        Assert.Equal([2], new AksPool { Zones = { 2 } }.Zones);
        Assert.Equal(["readwrite"], new UserSettings().Commands);
    }

    [Fact]
    public async Task Outputs_stand_wherever_a_reference_takes_a_string_and_the_component_keeps_a_copy()
    {
        var mocks = new RecordingMocks();
        Redis? redis = null;
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () =>
        {
            var late = new TaskCompletionSource<string>();
            var platform = new KubernetesPlatform
            {
                Namespace = Output.Create(late.Task),
                Labels = { ["team"] = Output.Create("search"), ["tier"] = "cache" },
                Annotations = Output.Create(ImmutableDictionary<string, string>.Empty.Add("owner", "whole-map")),
                ImagePullSecrets = Output.Create(ImmutableArray.Create("whole-list")),
                NetworkPolicy = new() { ClientNamespaces = ["plain-item", Output.Create("output-item")] },
            };
            redis = new Redis("orders", new() { Topology = new StandaloneTopology(), Platform = platform });
            platform.Labels["tier"] = "changed-later";
            late.SetResult("shop");
        });

        var inputs = JsonSerializer.Serialize(mocks.Resources.Where(each => each.Type!.StartsWith("kubernetes:", StringComparison.Ordinal)).Select(each => each.Inputs));
        Assert.All(["\"team\":\"search\"", "\"tier\":\"cache\"", "whole-map", "whole-list", "plain-item", "output-item"], text => Assert.Contains(text, inputs));
        Assert.DoesNotContain("changed-later", inputs);
        Assert.Equal(("shop", 6379), (await Deployed.Value(redis!.Namespace), await Deployed.Value(redis.Port)));
        Assert.EndsWith(".shop.svc.cluster.local", await Deployed.Value(redis.Host));
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    [InlineData(null, 0)]
    public async Task A_component_creates_its_namespace_only_if_asked(bool? creates, int count)
    {
        var mocks = new RecordingMocks();
        var platform = creates is { } stated ? new KubernetesPlatform { CreateNamespace = stated } : new KubernetesPlatform();

        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () => { _ = new Redis("orders", new() { Topology = new StandaloneTopology(), Platform = platform }); });

        Assert.Equal(count, mocks.Resources.Count(each => each.Type == "kubernetes:core/v1:Namespace"));
    }

    [Theory]
    [InlineData("memory.limit", "Settings.Memory.Limit")]
    [InlineData("topology.kind", "Topology")]
    [InlineData("platform.networkPolicy.clientNamespaces[1]", "Platform.NetworkPolicy.ClientNamespaces[1]")]
    [InlineData("auth.users.shop.eu.keys[0]", "Settings.Auth.Users[\"shop.eu\"].Keys[0]")]
    [InlineData("redis.maxclients", "Settings.Directives[\"maxclients\"]")]
    [InlineData("backup.to.s3", "Settings.Backup.To.S3")]
    [InlineData("verification.budgets.writeGap", "Settings.Verification.Budgets.All.WriteGap")]
    [InlineData("verification.budgets.crash.writeGap", "Settings.Verification.Budgets.Own[DrillKind.Crash].WriteGap")]
    [InlineData("options.providers", "options.providers")]
    public void An_error_names_the_property_as_CSharp_spells_it(string path, string expected)
    {
        var args = new RedisArgs { Topology = new StandaloneTopology(), Platform = new KubernetesPlatform(), Settings = new() { Auth = new() { Users = { ["shop.eu"] = new() } } } };

        var error = new ArgumentNames("orders", args).Spell(new SettingError($"orders.{path}", Found: null, "set `waivers.tls`, and not `tls.crt` or `redis.conf`"));

        Assert.Equal($"orders.{expected}: set `Settings.Waivers.Tls`, and not `tls.crt` or `redis.conf`", error.ToString());
    }

    // `X = { ... }` calls the getter once for each item, and adds the item to the result.
    [Fact]
    public void Every_list_and_map_can_be_filled_and_starts_with_an_instance_of_its_own()
    {
        var inputs = Arguments().Where(property => IsCollection(property.PropertyType)).ToList();

        Assert.Contains(inputs, property => property.DeclaringType == typeof(RedisTeamUserArgs));
        Assert.Contains(inputs, property => property.DeclaringType == typeof(AksSettings));
        Assert.All(inputs, property =>
        {
            var (one, other) = (Activator.CreateInstance(property.ReflectedType!), Activator.CreateInstance(property.ReflectedType!));
            Assert.DoesNotContain("Immutable", property.PropertyType.Name);
            Assert.NotNull(property.GetValue(one));
            Assert.Same(property.GetValue(one), property.GetValue(one));
            Assert.NotSame(property.GetValue(one), property.GetValue(other));
        });
    }

    private static bool IsCollection(Type type) => type != typeof(string) && type.IsAssignableTo(typeof(System.Collections.IEnumerable));

    // Every property that a program can set on a public class, which covers future groups of settings too.
    private static IEnumerable<PropertyInfo> Arguments() =>
        from type in typeof(Redis).Assembly.GetExportedTypes().Concat(typeof(RedisSettings).Assembly.GetExportedTypes())
        where !type.Name.StartsWith("Running", StringComparison.Ordinal)
        where type != typeof(RedisPlan) && type != typeof(NodePlan) && type != typeof(WorkloadSettings)
        where type is { IsClass: true, IsAbstract: false } && type.GetConstructor([]) is not null
        from property in type.GetProperties()
        where property.SetMethod is { IsPublic: true } && property.GetIndexParameters().Length == 0
        select property;
}
