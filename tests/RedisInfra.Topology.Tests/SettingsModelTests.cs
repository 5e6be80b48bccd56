using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology.Tests;

/// <summary>Which properties are settings, and the paths of their values.</summary>
public sealed class SettingsModelTests
{
    private static readonly Service s_service = new()
    {
        Main = new() { Port = 0 },
        Others = [new(), new() { Port = 11 }],
        ByName = ImmutableSortedDictionary<string, Listener>.Empty.Add("admin", new() { Port = 12 }),
    };

    [Fact]
    public void A_walk_gives_each_value_its_stack_file_path() => Assert.Equal(
        ["x", "x.main", "x.main.port", "x.others", "x.others[0]", "x.others[0].port", "x.others[1]", "x.others[1].port", "x.named", "x.named.admin", "x.named.admin.port"],
        new SettingEntry("x", s_service).Walk().Select(entry => entry.Path));

    [Fact]
    public void Limits_apply_in_groups_lists_and_maps_of_any_assembly() =>
        Assert.Equal(["main.port", "others[1].port", "named.admin.port"], Limits.Validate("", s_service).Select(error => error.Path));

    private sealed record Listener
    {
        [Between(1, 10)]
        public int Port { get; init; } = 1;

        public string Address => $"localhost:{Port}";
    }

    private sealed record Service
    {
        public Listener Main { get; init; } = new();

        public ImmutableArray<Listener> Others { get; init; } = [];

        [JsonPropertyName("named")]
        public ImmutableSortedDictionary<string, Listener> ByName { get; init; } = ImmutableSortedDictionary<string, Listener>.Empty;
    }
}
