using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Most primaries fail at once, so no majority can elect replacements. The replicas still have all data.</summary>
public sealed class ClusterMajorityTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    private const int Keys = 3000;

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(2, true)]
    [InlineData(3, false)]
    public Task No_key_is_lost_when_most_primaries_crash(int primaries, bool filesStay) =>
        shared.OnAsync(Lab.Cluster(), async lab =>
        {
            lab.Write(Keys);
            Lab.Crash([.. lab.Nodes.Where(node => node.Role is "master").Take(primaries)], filesStay);

            await lab.Form();

            Assert.Equal((0, ""), await lab.Formed());
            Assert.Equal(Keys, lab.Count());
        });
}
