using System.Text.Json.Nodes;
using RedisInfra.Operations;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.GuardRig;

namespace RedisInfra.Components.Tests;

/// <summary>The rules for changing volumes on Kubernetes. The deployment has three data nodes with 8Gi, and three sentinels with 1Gi.</summary>
public sealed class StorageRulesTests
{
    private static readonly SentinelTopology s_topology = new() { Replicas = 2 };
    private static readonly ClusterFacts s_running = Running(Plan(s_topology));
    private static readonly PlannedDeployment s_larger = Plan(s_topology, WithSize(16));

    [Fact]
    public void A_larger_size_grows_the_claims_and_the_template_of_the_data_nodes_only()
    {
        var guards = s_running.To(s_larger);
        Assert.Empty(guards.Refusals());
        Assert.Equal(["data-cache-node-0", "data-cache-node-1", "data-cache-node-2"], guards.Storage.Claims.Select(claim => claim.Name));
        Assert.Equal(new("cache-node", Gibibytes(16)), Assert.Single(guards.Storage.Templates));
        Assert.Equal(["volumes-grow"], guards.Advice().Codes());
    }

    [Fact]
    public void The_sentinels_have_a_size_of_their_own() => Assert.Equal(
        new("cache-sentinel", Gibibytes(2)),
        Assert.Single(s_running.To(Plan(s_topology, new() { Storage = new() { SentinelSize = Gibibytes(2) } })).Storage.Templates));

    [Fact]
    public void Shrinking_and_another_class_are_refused() => Assert.Equal(
        ["platform.storage.class storage-class-change", "platform.storage.size storage-shrink"],
        s_running.To(Plan(s_topology, new() { Storage = new() { Size = Gibibytes(4), Class = "fast" } })).Refusals());

    [Theory]
    [InlineData(false, true)]
    [InlineData(null, false)]
    public void Growth_is_refused_if_the_class_is_known_not_to_expand(bool? canExpand, bool isRefused) => Assert.Equal(
        isRefused ? ["platform.storage.size storage-not-expandable"] : [],
        s_running.WithClaims(claim => claim with { CanExpand = canExpand }).To(s_larger).Refusals());

    [Fact]
    public void An_interrupted_growth_continues_with_what_is_left()
    {
        var guards = s_running.WithClaims(claim => claim.Name == "data-cache-node-0" ? claim with { Request = Gibibytes(16) } : claim).To(s_larger);
        Assert.Equal(["data-cache-node-1", "data-cache-node-2"], guards.Storage.Claims.Select(claim => claim.Name));
        Assert.Single(guards.Storage.Templates);
        Assert.Contains("volume-expansion-pending", guards.Advice().Codes());
    }

    [Fact]
    public void Claims_that_were_expanded_by_hand_are_left_alone()
    {
        var guards = s_running.WithClaims(claim => claim with { Request = Gibibytes(32), Capacity = Gibibytes(32) }).To(s_larger);
        Assert.Empty(guards.Refusals());
        Assert.Empty(guards.Storage.Claims);
    }

    [Theory]
    [InlineData(true, 3)]
    [InlineData(false, 0)]
    public void Retained_claims_grow_if_they_can_and_never_block_an_update(bool canExpand, int expanded)
    {
        var guards = (s_running.WithClaims(claim => claim with { CanExpand = canExpand }) with { StatefulSets = Running(s_larger).StatefulSets }).To(s_larger);
        Assert.Empty(guards.Refusals());
        Assert.Equal(expanded, guards.Storage.Claims.Length);
        Assert.Equal(canExpand ? [] : ["volume-too-small"], guards.Advice().Codes());
    }

    [Fact]
    public void A_claim_that_is_not_bound_is_left_for_a_later_update()
    {
        var guards = s_running.WithClaims(claim => claim with { Capacity = null }).To(s_larger);
        Assert.Empty(guards.Storage.Claims);
        Assert.Contains("volume-too-small", guards.Advice().Codes());
    }

    [Theory]
    [InlineData(null, "old", "platform.storage.existingClaim existing-claim-change")]
    [InlineData("old", null, "platform.storage.existingClaim existing-claim-change")]
    [InlineData("old", "old", null)]
    public void An_existing_claim_cannot_be_added_or_removed(string? before, string? after, string? refusal) =>
        Assert.Equal(refusal is null ? [] : [refusal], Running(Standalone(before)).To(Standalone(after)).Refusals());

    [Fact]
    public void Another_existing_claim_needs_consent()
    {
        var guards = Running(Standalone("old")).To(Standalone("new"));
        Assert.Empty(guards.Refusals());
        Assert.Equal(["claim-missing"], guards.Advice().Codes());
        Assert.Equal("old new", Assert.Single(guards.Storage.Losses()).Facts);
        Assert.Empty(Running(Standalone("old")).To(Standalone("old")).Storage.Losses());
    }

    [Theory]
    [InlineData("8Gi", 8L << 30)]
    [InlineData("500M", 500_000_000)]
    [InlineData("1181116006400m", 1_181_116_007)]
    [InlineData("2e9", 2_000_000_000)]
    public void Sizes_are_read_as_the_API_server_writes_them(string text, long bytes) =>
        Assert.Equal(new MemorySize(bytes), StorageQuantity.Parse(JsonValue.Create(text)));

    private static PlannedDeployment Standalone(string? claim) => Plan(new StandaloneTopology(), new() { Storage = new() { ExistingClaim = claim } });
}
