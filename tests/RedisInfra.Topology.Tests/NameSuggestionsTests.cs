namespace RedisInfra.Topology.Tests;

/// <summary>Suggestions for misspelled names.</summary>
public sealed class NameSuggestionsTests
{
    [Theory]
    [InlineData("eviction", "noeviction allkeys-lru", null)]
    [InlineData("off", "aof rdb both none", "none")]
    [InlineData("no", "aof rdb both none", "none")]
    [InlineData("on", "aof rdb both none", null)]
    [InlineData("non-production", "development staging production", null)]
    [InlineData("preproduction", "development staging production", null)]
    [InlineData("enabledCommands", "disabledCommands users", null)]
    [InlineData("--no-overwrite", "--overwrite --yes", null)]
    [InlineData("--hide-secrets", "--show-secrets", null)]
    [InlineData("export", "import", null)]
    [InlineData("maxVersion", "minVersion", null)]
    [InlineData("enable", "enabled issuer", "enabled")]
    [InlineData("noevicton", "noeviction allkeys-lru", "noeviction")]
    [InlineData("no-eviction", "noeviction allkeys-lru", "noeviction")]
    [InlineData("--skp-drills", "--skip-drills", "--skip-drills")]
    [InlineData("disabeldCommands", "disabledCommands", "disabledCommands")]
    [InlineData("prevew", "preview", "preview")]
    public void A_suggestion_corrects_a_typo_and_never_means_the_opposite(string typed, string known, string? expected) =>
        Assert.Equal(expected, NameSuggestions.Of(typed, known.Split(' ')));
}
