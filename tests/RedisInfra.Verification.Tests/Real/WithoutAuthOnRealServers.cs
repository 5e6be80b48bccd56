using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the checks and a switchover on real servers without authentication.</summary>
public sealed class WithoutAuthOnRealServers(WithoutAuthOnRealServers.Fixture fixture) : IClassFixture<WithoutAuthOnRealServers.Fixture>
{
    [Fact, Runs(Needs.Redis)]
    public async Task Every_check_passes_and_the_password_check_does_not_apply() =>
        Expect.Passed(await fixture.CheckAsync(), "tls", "password", "sentinels", "cluster", "users", "exporter");

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_switchover_loses_nothing() => Expect.LossFree(await fixture.DrillAsync(DrillKind.Graceful));

    public sealed class Fixture() : RealFixture(
        new ReplicationTopology { Replicas = 1 },
        Quick with { Auth = new AuthSettings { Enabled = false }, Persistence = new PersistenceSettings { Mode = PersistenceMode.Rdb } },
        21400);
}
