using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A host fails with the primary and several other nodes on it.</summary>
public sealed class LostHostTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    private const int Keys = 1000;

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(true)]
    [ThoroughData(false)]
    public Task No_key_is_lost_when_the_primary_and_most_sentinels_crash(bool filesStay) =>
        shared.OnAsync(Lab.Sentinel(), async lab =>
        {
            lab.Write(Keys);
            Lab.Crash([lab.First, .. lab.Sentinels[..2]], filesStay);

            await lab.Form();
            Assert.Equal((0, ""), await lab.Formed());
            Assert.Equal(Keys, lab.Count());
        });

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task No_key_is_lost_when_one_node_of_each_shard_crashes()
    {
        using var lab = await Lab.Cluster().Up();
        lab.Write(Keys);
        Lab.Crash([lab.Primary(), lab.Nodes[2..4].Single(node => node.Role is "slave"), lab.Nodes[4..].Single(node => node.Role is "master")], filesStay: false);

        await lab.Form();
        Assert.Equal((0, ""), await lab.Formed());
        Assert.Equal(Keys, lab.Count());
    }
}
