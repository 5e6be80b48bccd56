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

        Assert.Same(StringComparer.Ordinal, indexed.Labels.KeyComparer);
        Assert.Equal("""{"B":"2","a":"1"}""", JsonSerializer.Serialize(indexed.Labels));
        Assert.Equal(indexed.Labels, added.Labels);
    }

    [Fact]
    public void A_setting_keeps_its_entries_when_the_map_changes()
    {
        var labels = new SettingsMap<string> { ["team"] = "shop" };
        var platform = new DockerPlatform { Labels = labels };
        labels["team"] = "search";

        Assert.Equal("shop", platform.Labels["team"]);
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
                    LabelsFrom = { { "team", "shop" } },
                    ImagePullSecrets = ["registry"],
                },
                Settings = new()
                {
                    Memory = new() { Limit = "512Mi" },
                    Failover = new() { DownAfter = Duration.Parse("5s") },
                    Directives = new SettingsMap<DirectiveValue> { ["maxclients"] = 5000, ["notify-keyspace-events"] = "Ex" },
                    ExtraDirectives = new SettingsMap<DirectiveValue> { ["max-new-connections-per-cycle"] = 20 },
                    Auth = new() { Users = new SettingsMap<UserSettings> { ["web"] = new() { Keys = ["web:*"] } } },
                },
                UserPasswords = new SettingsMap<Input<string>> { ["web"] = Output.CreateSecret("the-password-of-web") },
                PreviousUserPasswords = new SettingsMap<Input<string>> { ["web"] = "the-previous-password" },
            });
        });

        Assert.Equal("the-password-of-web", await Deployed.Value(redis!.Users["web"].Password));
    }

    [Fact]
    public void The_one_map_without_string_keys_takes_a_collection_expression()
    {
        var budgets = new DrillBudgets { Own = [new(DrillKind.Crash, new() { WriteGap = Duration.Parse("8s") })] };

        Assert.Equal(TimeSpan.FromSeconds(8), budgets.Of(DrillKind.Crash).WriteGap);
    }

    [Fact]
    public void Every_list_and_map_has_a_type_with_a_short_form()
    {
        Type[] collections = [typeof(ImmutableArray<>), typeof(ImmutableDictionary<,>), typeof(InputList<>), typeof(InputMap<>)];
        bool HasShortForm(Type type) => type.IsGenericType
            && (collections.Contains(type.GetGenericTypeDefinition()) || TakesSettingsMap(type));

        Assert.Empty(
            from property in Arguments()
            let model = SettingsModel.Of(property.PropertyType)
            where model.Shape is SettingShape.List or SettingShape.Map && !HasShortForm(model.Type)
            select $"{property.DeclaringType!.Name}.{property.Name}");
    }

    // `X = { ... }` calls the getter once for each item, and adds the item to the result.
    [Fact]
    public void Every_list_and_map_of_inputs_starts_with_an_instance_of_its_own()
    {
        var inputs = Arguments().Where(property => IsInputCollection(property.PropertyType)).ToList();

        Assert.Contains(inputs, property => property.DeclaringType == typeof(RedisTeamUserArgs));
        Assert.Contains(inputs, property => property.DeclaringType == typeof(AksSettings));
        Assert.All(inputs, property =>
        {
            var (one, other) = (Activator.CreateInstance(property.ReflectedType!), Activator.CreateInstance(property.ReflectedType!));
            Assert.NotNull(property.GetValue(one));
            Assert.Same(property.GetValue(one), property.GetValue(one));
            Assert.NotSame(property.GetValue(one), property.GetValue(other));
        });
    }

    private static bool TakesSettingsMap(Type type) =>
        type.GetGenericTypeDefinition() == typeof(ImmutableSortedDictionary<,>) && type.GenericTypeArguments[0] == typeof(string);

    private static bool IsInputCollection(Type type) => type.Name is "InputList`1" or "InputMap`1";

    // Every property that a program can set on a public class, which covers future groups of settings too.
    private static IEnumerable<PropertyInfo> Arguments() =>
        from type in typeof(Redis).Assembly.GetExportedTypes().Concat(typeof(RedisSettings).Assembly.GetExportedTypes())
        where type is { IsClass: true, IsAbstract: false } && type.GetConstructor([]) is not null
        from property in type.GetProperties()
        where property.SetMethod is { IsPublic: true } && property.GetIndexParameters().Length == 0
        select property;
}
