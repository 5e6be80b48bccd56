using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The functions that decide whether the AOF or the snapshot holds the current data.</summary>
public sealed class DataFileSelectionTests
{
    public static TheoryData<string> Shells => Functions.Shells;

    // An AOF with a two-byte base and one incremental file. Both have an old timestamp, so any file that a test changes is newer.
    private const string Log = """
        use_data_directory "$(mktemp -d)"; log=$DATA_DIR/appendonlydir; mkdir "$log"
        trap 'rm -rf "$DATA_DIR"' EXIT
        installed() { echo true; }
        echo x >"$log/appendonly.aof.1.base.rdb"; echo x >"$log/appendonly.aof.1.incr.aof"
        printf 'file appendonly.aof.1.base.rdb seq 1 type b\nfile appendonly.aof.1.incr.aof seq 1 type i\n' >"$log/appendonly.aof.manifest"
        touch -d '2026-01-01 00:00:00' "$log"/*
        appears() { echo x >"$DATA_DIR/$1"; touch -d "2026-01-01 $2" "$DATA_DIR/$1"; }
        """;

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task An_emptied_incremental_AOF_is_damage_unless_the_manifest_omits_it(string shell) => Assert.Equal("appendonly.aof.1.incr.aof|whole", await Functions.Run(shell, Log + """

        : >"$log/appendonly.aof.1.incr.aof"
        printf '%s|' "$(emptied_increments "$log")"
        echo x >"$log/appendonly.aof.1.incr.aof"; : >"$log/appendonly.aof.2.incr.aof"
        [ -n "$(emptied_increments "$log")" ] || echo whole
        """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task The_snapshot_is_loaded_despite_a_newer_manifest_if_the_AOF_was_about_to_be_replaced(string shell) => Assert.Equal("aof\nrdb", await Functions.Run(shell, Log + """

        appears dump.rdb 01:00:00
        persistence_on_disk
        appears "$TEMP_AOF" 01:30:00
        touch -d '2026-01-01 02:00:00' "$log/appendonly.aof.manifest"
        persistence_on_disk
        """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task The_AOF_base_is_still_readable_without_its_incremental_file(string shell) => Assert.Equal("file appendonly.aof.1.base.rdb seq 1 type b", await Functions.Run(shell, Log + """

        rm "$log/appendonly.aof.1.incr.aof"
        recover_readable_aof
        cat "$RECOVERED_AOF/appendonly.aof.manifest"
        """));
}
