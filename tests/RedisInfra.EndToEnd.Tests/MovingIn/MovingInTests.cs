using RedisInfra.Verification.Tests;
using static RedisInfra.EndToEnd.Tests.OldRedis;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Moves plain servers into a deployment with the commands of the guide, while clients write and the source fails.</summary>
public sealed class MovingInTests
{
    private const string Fill = "for i = 1, 2000 do redis.call('SET', '{b}' .. i, i) end";

    /// <summary>Lists a server's data with ordinary reads, which share no code with the import's own comparison.</summary>
    private const string ListData = """
        local function sorted(list) table.sort(list) return list end
        local read = {
          string = function(key) return redis.call('GET', key) end,
          list = function(key) return redis.call('LRANGE', key, 0, -1) end,
          set = function(key) return sorted(redis.call('SMEMBERS', key)) end,
          hash = function(key) return redis.call('HGETALL', key) end,
          zset = function(key) return redis.call('ZRANGE', key, 0, -1, 'WITHSCORES') end,
          stream = function(key) return { redis.call('XRANGE', key, '-', '+'), redis.call('XPENDING', key, 'group') } end,
        }
        local lines = {}
        for _, key in ipairs(redis.call('KEYS', '*')) do
          local value = cjson.encode(read[redis.call('TYPE', key).ok](key))
          lines[#lines + 1] = key .. ' ' .. redis.call('PEXPIRETIME', key) .. ' ' .. redis.sha1hex(value)
        end
        return lines
        """;

    // A test run in the background or under nohup would hand its ignored signals down.
    private static readonly string[] s_withDefaultSignals = ["env", "--default-signal=HUP,QUIT"];

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task The_guide_moves_a_primary_with_sentinels_that_fails_over()
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartWithSentinelsAsync());
        await AskAsync(Primary, "EVAL", Fill, "0");
        await using MixedWriter before = new(Primary), after = new(Replica);
        using var import = await RunningImport.StartAsync(project, FromGuide("import", "--primary-name"));

        await old.CrashPrimaryAsync();
        await import.WaitForAsync("has failed over");
        await CutOverAsync(project, import);

        Assert.DoesNotContain("[import-restarted]", import.Output, StringComparison.Ordinal);
        await AssertSameDataAsync(project, Replica);
        MessageAssert.Contains("NOREPLICAS", await AskAsync(Replica, "INCR", "late"));
        await project.Succeeds(FromGuide("compare", "--primary-name").Split(' '));
        await AskAsync(Replica, "CONFIG", "SET", "min-replicas-to-write", "0");
        Assert.Equal("1", await AskAsync(Replica, "INCR", "late"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_frozen_primarys_successor_is_followed_before_any_command_times_out()
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartWithReplicaAsync());
        using var import = await StartImportAsync(project);

        await old.FreezeAsync(Primary);
        await AskAsync(Replica, "REPLICAOF", "NO", "ONE");
        await import.WaitForAsync("has failed over");

        Assert.DoesNotContain("waiting for the source: the command timed out", import.Output, StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task The_guide_moves_a_cluster_that_fails_over()
    {
        await using var project = Create("cluster");
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartClusterAsync());
        await AskAsync(Primary, "EVAL", Fill, "0");
        await using MixedWriter before = new(Primary), after = new(Replica), second = new(OtherShards[0]), third = new(OtherShards[1]);
        using var import = await StartImportAsync(project);

        await AskAsync(OtherShards[0], "FLUSHALL");
        await AskAsync(Replica, "CLUSTER", "FAILOVER");
        await import.WaitForAsync("has failed over");
        await CutOverAsync(project, import);

        Assert.DoesNotContain("[import-restarted]", import.Output, StringComparison.Ordinal);
        await AssertSameDataAsync(project, [Replica, .. OtherShards]);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task An_import_resumes_keeps_keys_that_expire_during_its_lag_and_undoes_lost_writes()
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartWithReplicaAsync());
        using var import = await StartImportAsync(project);

        await import.SignalAsync("STOP");
        await AskAsync(Primary, "CLIENT", "KILL", "TYPE", "replica");
        await AskAsync(Primary, "EVAL", Fill, "0");
        await AskAsync(Primary, "EVAL", """
            redis.call('SET', 'session', 41, 'PX', 500) redis.call('INCR', 'session') redis.call('PERSIST', 'session')
            redis.call('COPY', 'session', 'copy') redis.call('SET', 'clock', 1, 'PX', 500)
            """, "0");
        await WaitForAsync(Primary, "EXISTS clock", "0");
        await import.SignalAsync("CONT");
        await WaitForAsync(Replica, "GET copy", "42");
        await WaitForCopyAsync(project, "copy", "42");

        await AskAsync(Replica, "REPLICAOF", "NO", "ONE");
        await AskAsync(Primary, "MSET", "lost", "1", "{b}1", "lost");
        await import.WaitForAsync("are primaries");
        await AskAsync(Primary, "REPLICAOF", "127.0.0.1", $"{Replica}");
        await AskAsync(Replica, "INCR", "session");
        await CutOverAsync(project, import);

        Assert.DoesNotContain("[import-restarted]", import.Output, StringComparison.Ordinal);
        await AssertSameDataAsync(project, Replica);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Differences_are_found_under_writes_and_prevent_the_cut_over()
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartAsync());
        await AskAsync(Primary, "EVAL", Fill, "0");
        await using var writer = new MixedWriter(Primary);
        await WaitForAsync(Primary, "EXISTS {0}total", "1");
        using var import = await StartImportAsync(project);

        string[] planted = ["SET {b}1 planted", "SET extra 1", "DEL {b}2", "EXPIRE {b}3 1000", "COPY {0}jobs {b}4 REPLACE"];
        var inBusyKeys = Enumerable.Range(0, 7).Select(tag => $"INCR {{{tag}}}counter").Append("XGROUP CREATE {0}events other 0");
        foreach (var command in planted.Concat(inBusyKeys))
            await AskTargetAsync(project, command.Split(' '));
        var beside = await project.Run("compare", "--deployment", "sessions", "--from", $"redis://127.0.0.1:{Primary}", "--password-file", "old-password");
        await RequestCutOverAsync(project);

        await import.EndsAsync(succeeds: false, "13 keys differ ... [data-differs]");
        Assert.Equal(1, beside.ExitCode);
        MessageAssert.Contains("keys differ ... [data-differs]", beside.Error);
        Assert.Equal("1", await AskAsync(Primary, "INCR", "late"));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("QUIT")]
    [InlineData("KILL")]
    public async Task The_source_takes_writes_again_after_an_interrupted_cut_over(string signal)
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartAsync());
        project.CommandPrefix = s_withDefaultSignals;
        // A blocked write holds the cut-over: a library is written during the pause, and the marker is deleted after it.
        if (signal is "KILL")
            await AskAsync(Primary, "FUNCTION", "LOAD", "#!lua name=one\nredis.register_function('one', function() return 1 end)");
        using var import = await StartImportAsync(project);
        await AskTargetAsync(project, "CONFIG", "SET", "min-replicas-to-write", "9");
        await AskAsync(Primary, "CONFIG", "RESETSTAT");

        await RequestCutOverAsync(project);
        await (signal is "KILL"
            ? WaitForAsync(Primary, "INFO commandstats", "cmdstat_function|dump")
            : WaitForAsync(Primary, "CONFIG GET min-replicas-to-write", "1000000"));
        await import.SignalAsync(signal);

        await import.EndsAsync(succeeds: false, "stopping the source's writes");
        Assert.Equal("1", await AskAsync(Primary, "INCR", "late"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task An_import_starts_over_after_a_restart_unless_the_source_lost_its_keys()
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartAsync(directives: "appendonly yes\nrepl-diskless-sync no\ndbfilename other.rdb"));
        await AskAsync(Primary, "EVAL", Fill, "0");
        using var import = await StartImportAsync(project);

        old.Kill(Primary);
        await old.StartAsync(directives: "appendonly yes");
        await import.WaitForAsync("all keys are copied again");
        old.Kill(Primary);
        await old.StartAsync();

        await import.EndsAsync(succeeds: false, "[source-shrank]");
        Assert.Equal("2000", await AskTargetAsync(project, "GET", "{b}2000"));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("")]
    [InlineData("rename-command PSYNC \"\"\nrename-command SYNC \"\"")]
    public async Task A_source_that_requires_client_certificates_is_moved(string directives)
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        var tls = CompanyCertificates.Create();
        foreach (var (file, text) in new[] { ("ca", tls.Root), ("chain", tls.Chain), ("key", tls.Key) })
            await File.WriteAllTextAsync(Path.Combine(project.Root, file), text);
        var listener = $"tls-port {Replica}\ntls-ca-cert-file ca\ntls-cert-file chain\ntls-key-file key";
        await Task.WhenAll(project.Up(), old.StartAsync(directives: $"{listener}\n{directives}"));
        await using var writer = new MixedWriter(Primary);
        var command = $"import --deployment sessions --from rediss://127.0.0.1:{Replica} --password-file old-password --authority ca --cut-over";

        MessageAssert.Contains("--certificate", (await project.Run(command.Split(' '))).Error);
        MessageAssert.Contains("[source-certificate]", (await project.Run($"{command} --certificate chain".Split(' '))).Error);
        await project.Succeeds($"{command} --certificate chain --key key".Split(' '));

        MessageAssert.Contains("NOREPLICAS", await AskAsync(Primary, "INCR", "late"));
        Assert.Equal(await AskAsync(Primary, "GET", "{0}counter"), await AskTargetAsync(project, "GET", "{0}counter"));
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(false)]
    [ThoroughData(true)]
    public async Task A_promoted_replica_that_the_primary_still_lists_prevents_the_cut_over(bool hasSentinels)
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        // Without SLAVEOF, the sentinels cannot demote the replica again.
        await Task.WhenAll(project.Up(), hasSentinels ? old.StartWithSentinelsAsync("rename-command SLAVEOF \"\"") : old.StartWithReplicaAsync());
        // This server keeps the replica's address in the primary's list, as a link that drops all packets would.
        await old.StartAsync(OtherShards[0], $"replicaof 127.0.0.1 {Primary}\nreplica-announce-port {Replica}");
        await WaitForAsync(OtherShards[0], "INFO replication", "link_status:up");
        using var import = await RunningImport.StartAsync(project, FromGuide("import", hasSentinels ? "--primary-name" : ":6379"));

        await AskAsync(Replica, "REPLICAOF", "NO", "ONE");
        await RequestCutOverAsync(project);
        await import.WaitForAsync("are primaries");
        await import.SignalAsync("TERM");

        await import.EndsAsync(succeeds: false, "are primaries");
        Assert.Equal("1", await AskAsync(Primary, "INCR", "late"));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_silent_replica_prevents_the_cut_over_unless_it_is_left_out(bool isLeftOut)
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartWithReplicaAsync());
        await AskAsync(Primary, "CONFIG", "SET", "repl-timeout", "3600"); // the primary goes on listing the replica
        using var import = await RunningImport.StartAsync(project, FromGuide("import", ":6379") + (isLeftOut ? " --leave-out lost-replicas" : ""));

        await old.FreezeAsync(Replica);
        await import.WaitForAsync("may have been promoted");
        await RequestCutOverAsync(project);

        await import.EndsAsync(succeeds: isLeftOut, $"127.0.0.1:{Replica} ... --leave-out lost-replicas [source-replica-lost]");
        MessageAssert.Contains(isLeftOut ? "NOREPLICAS" : "1", await AskAsync(Primary, "INCR", "late"));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_failed_cut_over_keeps_trying_to_reopen_the_source(bool recovers)
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartAsync());
        using var import = await StartImportAsync(project);
        await HoldCutOverAsync(project);

        await AskAsync(Primary, "ACL", "SETUSER", "default", "-config");
        await import.SignalAsync("TERM");
        await import.WaitForAsync("[source-still-stopped]");
        if (recovers)
            await AskAsync(Primary, "ACL", "SETUSER", "default", "+config");

        var error = $"error: ... `CONFIG SET min-replicas-to-write 0` on 127.0.0.1:{Primary} ... [source-still-stopped]";
        await import.EndsAsync(succeeds: false, recovers ? "error: ... --overwrite" : error);
        MessageAssert.Contains(recovers ? "1" : "NOREPLICAS", await AskAsync(Primary, "INCR", "late"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task An_import_keeps_its_copy_if_one_shard_of_the_source_lost_its_keys()
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartClusterAsync());
        foreach (var (port, tag) in new[] { (Primary, "{b}"), (OtherShards[0], "{c}"), (OtherShards[1], "{a}") })
            await AskAsync(port, "EVAL", Fill.Replace("{b}", tag, StringComparison.Ordinal), "0");
        using var import = await StartImportAsync(project);

        old.Kill(OtherShards[0]);
        await old.StartClusterNodeAsync(OtherShards[0]);

        await import.EndsAsync(succeeds: false, $"127.0.0.1:{OtherShards[0]} ... 2000 ... [source-shrank]");
        Assert.Equal("2000", await AskTargetAsync(project, "GET", "{c}2000"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_failover_of_the_deployment_ends_an_import_that_waits_for_its_cut_over()
    {
        await using var project = Create("sentinel, replicas: 1");
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartAsync());
        using var import = await StartImportAsync(project);

        await SwitchOverAsync(words => project.RedisCli("sessions-sentinel-0", "sessions", words), primary: 13400);

        await import.EndsAsync(succeeds: false, "[failover-during-restore]");
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_failover_of_the_deployment_at_the_last_moment_prevents_the_cut_over()
    {
        await using var project = Create("sentinel, replicas: 1");
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartAsync());
        await AskAsync(Primary, "EVAL", Fill, "0");
        using var import = await StartImportAsync(project);
        await HoldCutOverAsync(project);

        await SwitchOverAsync(words => project.RedisCli("sessions-sentinel-0", "sessions", words), primary: 13400);

        await import.EndsAsync(succeeds: false, "[failover-during-restore]");
        Assert.Equal("1", await AskAsync(Primary, "INCR", "late"));
        MessageAssert.Contains("redisinfra", await project.RedisCli("sessions-node-1", "sessions", "KEYS", "redisinfra*"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_large_key_that_differs_is_named_and_never_called_equal()
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartAsync());
        await AskAsync(Primary, "SETRANGE", "huge", "140000000", "x");
        await AskTargetAsync(project, "SET", "huge", "planted");

        var result = await project.Run("compare", "--deployment", "sessions", "--from", $"redis://127.0.0.1:{Primary}", "--password-file", "old-password");

        Assert.Equal(1, result.ExitCode);
        MessageAssert.Contains("huge", result.Error);
        Assert.DoesNotContain("no difference", result.Output, StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis, "script")]
    public async Task The_source_takes_writes_again_after_the_terminal_is_lost()
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartAsync());
        project.CommandPrefix = [.. s_withDefaultSignals, "TERM=xterm", "sh", "-c", """exec script -qc "exec $*" /dev/null""", "sh"];
        using var terminal = await StartImportAsync(project);
        project.CommandPrefix = [];
        await HoldCutOverAsync(project);
        // The import must survive its own warning, which it cannot print.
        await AskAsync(Primary, "ACL", "SETUSER", "default", "-config");

        await terminal.SignalAsync("KILL");
        await WaitForAsync(Primary, "INFO errorstats", "NOPERM");
        await AskAsync(Primary, "ACL", "SETUSER", "default", "+config");

        await WaitForAsync(Primary, "SET late 1", "OK");
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task An_import_under_nohup_ignores_a_hang_up()
    {
        await using var project = Create();
        using var old = new OldRedis(project);
        await Task.WhenAll(project.Up(), old.StartAsync());
        project.CommandPrefix = ["nohup"];
        using var import = await StartImportAsync(project);

        await import.SignalAsync("HUP");

        await CutOverAsync(project, import);
    }

    private static TestProject Create(string topology = "standalone") => new($$"""
        config:
          redisinfra:deployments:
            sessions:
              topology: { kind: {{topology}}{{(topology is "cluster" ? ", replicasPerShard: 0" : "")}} }
              platform: { kind: local }
              networking: { port: 13400 }
              tls: { enabled: true }
        """);

    /// <summary>Returns a command of the guide, with the addresses of this test's servers.</summary>
    private static string FromGuide(string verb, string part) => File.ReadLines(Repository.Path("docs/how-to/moving-in.md"))
        .Select(line => line.Trim())
        .First(line => line.StartsWith($"./redisinfra {verb} ", StringComparison.Ordinal) && line.Contains(part, StringComparison.Ordinal))
        .Replace("./redisinfra ", "", StringComparison.Ordinal)
        .Replace("old-redis.example:26379", $"127.0.0.1:{Sentinel}", StringComparison.Ordinal)
        .Replace("old-redis.example:6379", $"127.0.0.1:{Primary}", StringComparison.Ordinal);

    private static Task<RunningImport> StartImportAsync(TestProject project) => RunningImport.StartAsync(project, FromGuide("import", ":6379"));

    private static Task RequestCutOverAsync(TestProject project) => File.WriteAllTextAsync(Path.Combine(project.Root, "cut-over"), "");

    /// <summary>Returns when the source rejects writes. The cut-over cannot end, because the deployment rejects the marker's deletion.</summary>
    private static async Task HoldCutOverAsync(TestProject project)
    {
        await AskTargetAsync(project, "CONFIG", "SET", "min-replicas-to-write", "9");
        await RequestCutOverAsync(project);
        await WaitForAsync(Primary, "CONFIG GET min-replicas-to-write", "1000000");
    }

    private static async Task CutOverAsync(TestProject project, RunningImport import)
    {
        await RequestCutOverAsync(project);
        await import.EndsAsync(succeeds: true, "switch the applications now");
        Assert.Contains("no difference\n", import.Output, StringComparison.Ordinal);
    }

    /// <summary>Has a sentinel replace the primary exactly once. On a busy machine, a sentinel can refuse or abort a failover.</summary>
    private static Task SwitchOverAsync(Func<string[], Task<string>> askSentinel, int primary)
    {
        Task<string> ReadStateAsync() => askSentinel(["SENTINEL", "MASTER", "mymaster"]);

        async Task<bool> TryAsync()
        {
            var state = await ReadStateAsync();
            var isBusy = state.Length == 0 || state.Contains("failover_in_progress", StringComparison.Ordinal);
            if (isBusy)
                return false;
            if (!state.Contains($"\nport\n{primary}\n", StringComparison.Ordinal))
                return true;
            await askSentinel(["SENTINEL", "FAILOVER", "mymaster"]);
            return false;
        }

        return Eventually.PollAsync(TryAsync, TimeSpan.FromMinutes(3), TimeSpan.FromMilliseconds(200), ReadStateAsync);
    }

    private static Task<string> AskTargetAsync(TestProject project, params string[] words) => project.RedisCli("sessions-node-0", "sessions", words);

    private static Task WaitForCopyAsync(TestProject project, string key, string value) =>
        Eventually.TrueAsync(async () => await AskTargetAsync(project, "GET", key) == value);

    private static async Task AssertSameDataAsync(TestProject project, params int[] primaries)
    {
        static List<string> Lines(string[] replies) => [.. replies.SelectMany(reply => reply.Split('\n')).Order(StringComparer.Ordinal)];

        var nodes = Directory.GetDirectories(project.DeploymentPath("sessions", ""), "sessions-*").Select(Path.GetFileName);
        var expected = Lines(await Task.WhenAll(primaries.Select(port => AskAsync(port, "EVAL", ListData, "0"))));
        var actual = Lines(await Task.WhenAll(nodes.Select(node => project.RedisCli(node!, "sessions", "EVAL", ListData, "0"))));
        Assert.True(expected.Count > 2000, expected[0]);
        Assert.Equal(expected, actual);
    }
}
