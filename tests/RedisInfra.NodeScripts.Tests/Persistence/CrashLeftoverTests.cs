using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Repeated crashes do not fill a node's volume.</summary>
public sealed class CrashLeftoverTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_start_deletes_unfinished_files_and_keeps_all_others()
    {
        using var lab = await Lab.Standalone().Up();
        lab.Write(10);
        lab.First.Kill();
        string[] kept = ["core.8", "temp-copy.rdb", "redis.conf.backup"];
        string[] files =
        [
            "temp-7.rdb", "temp-1700000000.7.rdb", "temp-rewriteaof-bg-7.aof", "nodes.conf.tmp-7-1", "core.7",
            "appendonlydir/appendonly.aof.0.incr.aof", .. kept,
        ];
        foreach (var (index, file) in files.Index())
        {
            HomeWriter.Write(lab.First, $"data/{file}", "left behind");
            File.SetLastWriteTimeUtc(Path.Combine(lab.First.DataDirectory, file), DateTime.UnixEpoch.AddDays(index));
        }

        lab.First.Start();

        await Eventually.Equal("10", () => lab.First.Ask("DBSIZE"), story: lab.Logs);
        Assert.Equal(kept, files.Where(file => File.Exists(Path.Combine(lab.First.DataDirectory, file))));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Only_the_latest_copy_with_an_incomplete_write_stays_beside_the_damaged_ones() => Assert.Equal(
        "damaged-1/dump.rdb damaged-3/dump.rdb damaged-5/dump.rdb",
        await Functions.RunInWorld("sh", RecordedReplies.DefaultServer, "files.sh", """
            find_peer_with_data() { :; }
            date() { echo "${crash%:*}"; }
            damage() { echo "[aof-${crash#*:}]"; }
            for crash in 1:damaged 2:truncated 3:damaged 4:truncated 5:truncated; do touch dump.rdb; resolve_damage; done
            echo damaged-*/dump.rdb
            """));
}
