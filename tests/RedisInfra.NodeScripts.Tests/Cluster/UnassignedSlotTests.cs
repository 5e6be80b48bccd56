using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Unassigned slots go to their planned shard, and the rest go to a shard without slots.</summary>
public sealed class UnassignedSlotTests
{
    private const string Three = """
        WORK=$(mktemp -d) SHARDS='0 1 2'
        trap 'rm -rf "$WORK"' EXIT
        shard_primary() { echo "10.0.0.$1:6379"; }
        planned_range() { case $1 in 0) echo 0 5460 ;; 1) echo 5461 10922 ;; *) echo 10923 16383 ;; esac; }
        call() { echo "asks $*" >&2; }
        owns() { printf '%040d 10.0.0.%s:6379@16379 master - 0 1 1 connected %s\n' "$1" "$1" "$2" >>"$WORK/table"; }

        """;

    public static TheoryData<string> Shells => Functions.Shells;

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_shard_without_slots_gets_its_planned_slots(string shell) => Assert.Equal(
        "log 10.0.0.1:6379\nasks 10.0.0.1:6379 CLUSTER ADDSLOTSRANGE 5461 10922",
        await AssignAsync(shell, "owns 0 0-5460; owns 2 10923-16383; OWNERS='10.0.0.0:6379 10.0.0.2:6379'"));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task Other_unassigned_slots_go_to_an_empty_shard_or_to_the_first(string shell)
    {
        Assert.Equal(
            "log 10.0.0.1:6379\nasks 10.0.0.1:6379 CLUSTER ADDSLOTSRANGE 7 9",
            await AssignAsync(shell, "owns 0 '0-6 10-8000'; owns 2 8001-16383; OWNERS='10.0.0.0:6379 10.0.0.2:6379'"));
        Assert.Equal(
            "log 10.0.0.0:6379\nasks 10.0.0.0:6379 CLUSTER ADDSLOTSRANGE 16383 16383",
            await AssignAsync(shell, "owns 0 0-5460; owns 1 5461-10922; owns 2 10923-16382; OWNERS='10.0.0.0:6379 10.0.0.1:6379 10.0.0.2:6379'"));
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task Nothing_is_assigned_if_every_slot_has_an_owner(string shell) =>
        Assert.Equal("", await AssignAsync(shell, "owns 0 0-16383; OWNERS='10.0.0.0:6379'"));

    private static Task<string> AssignAsync(string shell, string owners) => Functions.Run(shell, $"{Three}{owners}\nassign_gaps");
}
