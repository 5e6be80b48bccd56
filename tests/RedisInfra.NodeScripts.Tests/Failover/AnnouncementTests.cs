using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A switchover announces its new primary to the sentinels even if requests time out for a while.</summary>
public sealed class AnnouncementTests
{
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task The_announcement_arrives_although_the_host_slows_down_after_the_exchange()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        lab.SetDetectionTime(600_000); // so that only the script changes a role
        var candidate = lab.Nodes[1];
        var slowClient = Path.Combine(lab.DeploymentHome, "slow-client");

        await lab.First.RunFunctions($$"""
            REQUEST_TIMEOUT=15 SWITCHOVER_SECONDS=40 DEADLINE=$(($(now) + 40))
            observe_sentinels
            epoch=$(next_epoch)
            exchange_roles {{candidate.Address}} "$ME"
            printf '#!/bin/sh\nsleep 1.1\nexec %s "$@"\n' "$CLI" >'{{slowClient}}'
            chmod +x '{{slowClient}}'
            CLI='{{slowClient}}' REQUEST_TIMEOUT=1
            announce_exchange {{candidate.Address}} "$ME" "$epoch"
            """);

        Assert.Contains(candidate.Address, lab.Sentinels.Select(sentinel => sentinel.NamedPrimary));
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task A_sentinel_that_missed_one_request_gets_the_repeated_announcement(string shell) => Assert.Equal(
        "a:1\na:1 b:1",
        await Functions.Run(shell, """
            ANSWERING='a:1 b:1' EPOCH=0 HAS_LEADER=no silent=b:1 attempts=0
            observe_sentinels() { ANSWERING=$(without "$silent" "$2") silent=none; }
            has_exchanged_roles() { true; }
            announce_primary() { echo $ANSWERING; attempts=$((attempts + 1)); }
            in_time() { [ "$attempts" -lt 2 ]; }
            announce_exchange new:1 old:1 1
            """));
}
