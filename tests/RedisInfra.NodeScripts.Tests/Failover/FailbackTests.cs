using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Without a primary Service, the planned primary takes its role back, because <c>REDIS_URL</c> names it.</summary>
public sealed class FailbackTests
{
    private const string Files = """
        WORK=$(mktemp -d)
        trap 'rm -r "$WORK"' EXIT
        STOPPING=$WORK/stopping FAILING_BACK=$WORK/failing-back FAILBACK_RECORD=$WORK/failed-back

        """;

    public static TheoryData<string> Shells => Functions.Shells;

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task With_replication_the_planned_primary_takes_its_role_back()
    {
        using var lab = await Lab.Manual(nodes: 2).WithFailback().Up();
        lab.Write(20);
        Assert.Equal("OK", lab.First.Ask("FAILOVER"));
        await AssertFailedBackAsync(lab);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task With_sentinels_a_crashed_primary_takes_its_role_back_and_an_update_does_not_wait_for_the_pause()
    {
        using var lab = await Lab.Sentinel(nodes: 2).WithFailback().Up();
        lab.First.Kill();
        await Eventually.Equal("master", () => lab.Nodes[1].Role, story: lab.Logs);
        lab.Write(20);
        lab.First.Start();
        await AssertFailedBackAsync(lab);
        await Eventually.Equal(0, () => lab.Formed().GetAwaiter().GetResult().ExitCode, story: lab.Logs);

        await File.WriteAllTextAsync(Path.Combine(lab.First.DataDirectory, "failed-back"), $"{TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()} 3600\n");
        Assert.Equal(0, (await lab.Nodes[1].Run("switchover")).ExitCode);
        MessageAssert.Contains($"{lab.First.Address} ... [wrong-primary]", (await lab.Formed()).Output);
        await lab.Form();
        Assert.Equal(("master", 20), (lab.First.Role, lab.Count()));
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task The_pause_between_attempts_grows_until_an_hour_has_passed_without_one(string shell)
    {
        const string Attempts = """
            date() { echo "$((1000000 + TIME))"; }
            for TIME in 0 29 30 149 150 629 630 2549 2550 6149 6150 13350 13379 13380 100; do
              if count_failback; then printf '%s ' "$TIME"; fi
            done
            echo damaged >"$FAILBACK_RECORD"
            count_failback && echo again
            """;
        Assert.Equal("0 30 150 630 2550 6150 13350 13380 100 again", await Functions.Run(shell, Files + Attempts));
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task Only_a_planned_primary_that_has_streamed_long_enough_tries(string shell)
    {
        static string Samples(string state, int count) => $$"""
            FAILOVER=sentinel FIRST=$ME INFO_ROLE=slave INFO_LINK=up
            has_primary_service() { false; }
            load() { :; }
            fail_back() { echo "$STREAMED_SAMPLES"; }
            for sample in $(seq {{count}}); do {{state}}; watch_failback; wait; done
            """;

        Assert.Equal("10\n12", await Functions.Run(shell, Samples(":", 12)));
        Assert.Equal("1\n3", await Functions.Run(shell, Samples("FAILOVER=manual", 3)));
        Assert.Equal("", await Functions.Run(shell, Samples("""INFO_LINK=up; [ "$sample" != 9 ] || INFO_LINK=down""", 18)));
        foreach (var state in (string[])["FAILOVER=cluster", "FIRST=other:1", "INFO_ROLE=master", "has_primary_service() { :; }"])
            Assert.Equal("", await Functions.Run(shell, Samples(state, 12)));
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_stop_and_a_failback_exclude_each_other(string shell)
    {
        const string Replica = """
            FAILOVER=manual PEERS=other:1 ORDER="$ME other:1" HANDOVER_SECONDS=600
            info() { :; }
            is_durable_replica() { :; }
            primary_of() { echo other:1; }
            switch_over_from() { ls "$WORK"; }

            """;
        Assert.Equal("failing-back\nlog other:1 [failback]", await Functions.Run(shell, $"{Files}{Replica}fail_back; ls \"$WORK\""));
        Assert.Equal("stopping", await Functions.Run(shell, $"{Files}{Replica}end_failbacks; fail_back; ls \"$WORK\""));
        Assert.Equal(
            "waits", await Functions.Run(shell, Files + Replica + """: >"$FAILING_BACK"; sleep() { echo waits; rm "$FAILING_BACK"; }; end_failbacks"""));
    }

    private static async Task AssertFailedBackAsync(Lab lab)
    {
        await Eventually.Equal(
            (true, "master", lab.First.Address), () => (lab.First.HasLogged("[failback]"), lab.First.Role, lab.Nodes[1].PrimaryAddress), story: lab.Logs);
        Assert.Equal(20, lab.Count());
    }
}
