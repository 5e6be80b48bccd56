using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations.Tests;

/// <summary>How the arguments of a component are recorded as settings, so that changes to them can be found.</summary>
public sealed class ArgumentSettingsTests
{
    private static readonly RedisSettings s_defaults = new();

    [Fact]
    public void Changed_arguments_have_the_paths_and_values_of_a_stack_file()
    {
        var next = s_defaults with
        {
            Memory = new() { Limit = MemorySize.Mebibytes(512) },
            Persistence = new() { Mode = PersistenceMode.None },
            Directives = s_defaults.Directives.Entries.Add("maxclients", 500),
        };

        Assert.Equal<SettingChange>(
            [
                new("memory.limit", null, "512Mi"),
                new("persistence.mode", null, "none"),
                new("redis.maxclients", null, "500"),
                new("topology.replicas", "4", "3"),
            ],
            Between(Of(s_defaults, replicas: 4), Of(next, replicas: 3)));
    }

    [Fact]
    public void The_record_does_not_depend_on_text_that_may_be_secret()
    {
        static RedisSettings With(string text) =>
            s_defaults with { Modules = [$"/module.so {text}"], Directives = s_defaults.Directives.Entries.Add("syslog-ident", text) };
        var (before, after) = (Of(With("hidden-1"), image: "hidden-1"), Of(With("hidden-2"), image: "redis:8"));

        Assert.DoesNotContain("hidden", string.Concat(ArgumentSettings.ToRecord(before)), StringComparison.Ordinal);
        Assert.Empty(Between(before, before));
        Assert.Equal([("platform.image", "redis:8")], Between(before, after).Select(change => (change.Path, change.To)));
        Assert.Equal(
            [("modules", "[secret]"), ("redis.syslog-ident", "[secret]")],
            Between(Of(s_defaults), Of(With("hidden-1"))).Select(change => (change.Path, change.To)));
        Assert.Equal(
            "modules",
            Assert.Single(Between(Of(s_defaults with { Modules = ["/a.so"] }), Of(s_defaults with { Modules = ["/b.so"] }))).Path);
    }

    [Fact]
    public void A_secret_setting_is_neither_hashed_nor_printed()
    {
        static SettingValue With(string token) => ArgumentSettings.Of(new ReplicationTopology(), "test", new TestPlatform { Token = token }, s_defaults)["platform.token"];

        Assert.Equal(With("hidden-1"), With("hidden-2"));
    }

    private static ImmutableSortedDictionary<string, SettingValue> Of(RedisSettings settings, int replicas = 1, string? image = null) =>
        ArgumentSettings.Of(new ReplicationTopology { Replicas = replicas }, "test", new TestPlatform { Image = image }, settings);

    private static List<SettingChange> Between(
        ImmutableSortedDictionary<string, SettingValue> before, ImmutableSortedDictionary<string, SettingValue> after) =>
        [.. SettingChange.Between(ArgumentSettings.FromRecord(ArgumentSettings.ToRecord(before)), after)];

    private sealed record TestPlatform
    {
        public string? Image { get; init; }

        [Secret]
        public string? Token { get; init; }
    }
}
