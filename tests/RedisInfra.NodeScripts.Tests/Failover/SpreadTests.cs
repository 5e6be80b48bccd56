using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The choice of the next primary to move.</summary>
public sealed class SpreadTests
{
    public static TheoryData<string> Shells => Functions.Shells;

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task Zones_come_before_hosts_and_a_move_may_make_room_for_another(string shell) => Assert.Equal(
        "b/2=c/3=z\na/1=a/4=x\nnone\nnone",
        await Functions.Run(shell, """
            next_move 'a a b' 'a/1 a/4 b/2' 'a/1=b/2=x a/4=b/2=y b/2=c/3=z'
            next_move 'a a b' 'a/1 a/1 b/2' 'a/1=a/4=x'
            next_move 'a a b' 'a/1 a/4 b/2' 'a/1=b/2=x a/4=b/5=y b/2=a/1=z' || echo none
            next_move 'a a b b' 'a/1 a/1 b/2 b/3' 'a/1=b/5=x' || echo none
            """));

    // Each argument of `settle` is a shard, as PRIMARY=REPLICA. Three shards can be spread unless they leave a zone unused.
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Every_layout_of_three_shards_in_three_zones_settles_with_a_primary_in_each_zone() => Assert.Equal("1000", await Functions.Run("sh", """
        settle() {
          for round in 1 2 3 4 5; do
            move=$(next_move "${1%%/*} ${2%%/*} ${3%%/*}" "${1%=*} ${2%=*} ${3%=*}" "$1=1 $2=2 $3=3") || break
            case $move in *=1) set -- "${1#*=}=${1%=*}" $2 $3 ;; *=2) set -- $1 "${2#*=}=${2%=*}" $3 ;; *) set -- $1 $2 "${3#*=}=${3%=*}" ;; esac
          done
          [ $round -lt 5 ] || echo "still moves: $*"
          for zone in a b c; do case $* in *$zone*) ;; *) return 0 ;; esac; done
          for zone in a b c; do within $zone "${1%%/*} ${2%%/*} ${3%%/*}" || echo "crowded: $*"; done
        }
        shards='a/1=b/2 a/1=c/3 a/4=b/2 a/4=c/3 b/2=a/1 b/2=a/4 b/2=c/3 c/3=a/1 c/3=a/4 c/3=b/2' layouts=0
        for x in $shards; do for y in $shards; do for z in $shards; do settle $x $y $z; layouts=$((layouts + 1)); done; done; done
        echo $layouts
        """));
}
