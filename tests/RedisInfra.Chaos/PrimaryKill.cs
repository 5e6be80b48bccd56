using System.Globalization;

namespace RedisInfra.Chaos;

/// <summary>
/// Kills a shard's primary at a chosen moment, and then repairs the deployment. It fails if two nodes are ever writable together, or if the promoted
/// replica lacks a write that a surviving replica has confirmed. It needs two replicas, and a deployment without TLS.
/// After combined faults, each lost primary must have had only one successor, and the shard must return to its planned shape without an update.
/// </summary>
/// <param name="shard">The primary, followed by its replicas.</param>
internal sealed class PrimaryKill(DeploymentUnderTest deployment, IReadOnlyList<LocalNode> shard, ShardWatch watch, ExtraFaultInjector extraFaults, Random random)
{
    /// <summary>A sentinel that was suspended starts no failover for 30 s, and a failed election takes as long again.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(120);

    /// <summary>Long enough for a failover by timeout.</summary>
    private static readonly TimeSpan s_secondPromotionTimeout = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan s_recoveryPause = TimeSpan.FromMilliseconds(250);

    private TimeSpan _primaryLostAt;
    private int _allowedSuccessors = 1;

    private LocalNode Primary => shard[0];

    /// <returns>A description of what happened, for the log.</returns>
    public static async Task<string> RunAsync(DeploymentUnderTest deployment, Step step, Func<PrimaryKill, Task<string>> inject)
    {
        var random = new Random(step.RandomSeed);
        IReadOnlyList<IReadOnlyList<LocalNode>> shards = [];
        await WaitUntilAsync(deployment, "all replicas to be in sync", async () =>
            (shards = await deployment.Nodes.ShardsAsync()).All(nodes => nodes.Count > step.Settings.Replicas) && shards.Count > 0);
        var shard = shards[random.Next(shards.Count)];

        var tag = 0;
        await WaitUntilAsync(deployment, $"{shard[0].Name} to accept a write", async () => await shard[0].AskAsync("SET", $"{{{++tag}}}", "") is "OK\n");
        await using var watch = new ShardWatch(shard, $"{{{tag}}}", deployment.Ledger);
        var kill = new PrimaryKill(deployment, shard, watch, new(deployment.Nodes, step.Extra, random), random);
        await kill.WaitForConfirmedWriteAsync();
        var outcome = await inject(kill);

        // The watch continues, because a killed primary could return as a second primary.
        if (step.CombinesFaults)
            await kill.VerifyRecoveryAsync();
        else if (await deployment.UpAsync(step.Settings) is { ExitCode: not 0 } up)
            throw new ScenarioFailedException($"{step}: {outcome}; up: {up}");
        await watch.EnsureSingleWriterAsync();
        return outcome;
    }

    public async Task<string> WhileReplicaLagsAsync()
    {
        var replica = await DetachReplicaAsync();
        await WaitForConfirmedWriteAsync();
        await KillPrimaryAsync();
        await replica.SignalAsync("CONT");
        return $"killed {Primary.Name} while {replica.Name} lagged; {await VerifyPromotionAsync()}";
    }

    public async Task<string> DuringFullSyncAsync()
    {
        // The backlog shrinks so that the detached replica cannot resume, and the snapshot slows down so that the sync outlasts the kill.
        var replica = await DetachReplicaAsync();
        var detachedAt = await OffsetAsync("master_repl_offset");
        await Primary.AskAsync("CONFIG", "SET", "repl-backlog-size", "16384", "rdb-key-save-delay", "1000000");
        await WaitUntilAsync(deployment, "the backlog to overflow", async () =>
        {
            await Primary.AskAsync("SET", $"{watch.KeyOf(Primary)}:filler", new string('x', 100_000));
            return await OffsetAsync("repl_backlog_first_byte_offset") > detachedAt + 1;
        });
        await replica.SignalAsync("CONT");
        await WaitUntilAsync(deployment, $"{replica.Name} to begin a full sync", async () =>
            (await replica.InfoAsync())["master_sync_in_progress"].Contains("1", StringComparer.Ordinal));
        await KillPrimaryAsync();
        return $"killed {Primary.Name} during the full sync of {replica.Name}; {await VerifyPromotionAsync()}";
    }

    public async Task<string> DuringSwitchoverAsync()
    {
        // Writes pause for only a moment, so this polls on an open connection.
        using var connection = await PlainConnection.OpenAsync(Primary, CancellationToken.None);
        var pausesBefore = await CountPausesAsync(connection);
        var restart = Primary.RestartAsync(deployment.SearchPath);
        await WaitUntilAsync(deployment, $"{Primary.Name} to pause writes", async () => await CountPausesAsync(connection) != pausesBefore);
        await KillPrimaryAsync();
        var promotion = await VerifyPromotionAsync();
        await restart;
        return $"killed {Primary.Name} during its switchover; {promotion}";
    }

    public async Task<string> TwiceAsync()
    {
        await KillPrimaryAsync();
        var first = await VerifyPromotionAsync();
        await deployment.KillAsync(first.Node);
        _allowedSuccessors++;

        // The last replica may never have replicated from the second victim, and then need not be promoted.
        var second = await FindPromotionAsync(s_secondPromotionTimeout);
        return $"killed {Primary.Name}; {first} and was killed; {second?.ToString() ?? "the last replica was not promoted"}";
    }

    public async Task<string> WithSentinelAsync()
    {
        var sentinels = deployment.Nodes.Running().Where(node => node.IsSentinel).ToList();
        var sentinel = sentinels[random.Next(sentinels.Count)];
        await KillPrimaryAsync(sentinel);
        return $"killed {Primary.Name} and {sentinel.Name}; {await VerifyPromotionAsync()}";
    }

    public async Task<string> ThenRestartAsync()
    {
        await KillPrimaryAsync();
        await Primary.ReviveAsync(deployment.SearchPath);
        return $"killed {Primary.Name} and started it again";
    }

    public async Task<string> ThenReplicaAsync()
    {
        await KillPrimaryAsync();
        await Task.Delay(random.Next(500));
        // Of two replicas with the same offset, the first stands. It may have been promoted already.
        await deployment.KillAsync(shard[1]);
        _allowedSuccessors++;
        return $"killed {Primary.Name} and then {shard[1].Name}";
    }

    /// <summary>No sentinel can connect to the full primary to demote it, so it has to stop the writes by itself.</summary>
    public async Task<string> SuspendWhileFullAsync()
    {
        // A loop that restarts needs a free connection, so the server fills up only after that.
        await extraFaults.BeginAsync(shard);
        await WaitForArmedLoopsAsync();
        using var client = Primary.Connect();
        Promotion? promotion = null;
        var reports = Primary.CountFullReports();
        async Task ReplaceAsync()
        {
            // Otherwise the loop would close all connections, which frees a really full server, but not one that takes only one client.
            await WaitUntilAsync(deployment, $"the loop to notice that {Primary.Name} is full", () => Task.FromResult(Primary.CountFullReports() > reports));
            await Primary.SignalAsync("STOP");
            _primaryLostAt = deployment.Ledger.Now;
            promotion = await VerifyPromotionAsync(except: Primary);
            await Primary.SignalAsync("CONT");
            await WaitUntilAsync(deployment, $"the replaced primary {Primary.Name} to refuse writes", async () =>
                await client.AskAsync($"SET {watch.KeyOf(Primary)}:late x") is not "OK");
            watch.Excuse(Primary);
        }

        if (await client.AskAsync("PING") != "PONG" || !await Overload.RefuseClientsAsync(Primary, () => deployment.Ledger.AllowLossDuringAsync(ReplaceAsync)))
            throw new ScenarioFailedException($"{Primary.Name} does not answer");
        return $"suspended {Primary.Name} at maxclients; {promotion}";
    }

    private static async Task WaitUntilAsync(DeploymentUnderTest deployment, string awaited, Func<Task<bool>> condition, TimeSpan? pause = null)
    {
        var deadline = deployment.Ledger.Now + s_timeout;
        while (!await condition())
        {
            if (deployment.Ledger.Now > deadline)
                throw new ScenarioFailedException($"timed out waiting for {awaited}");
            await Task.Delay(pause ?? s_pause);
        }
    }

    /// <summary>Returns the counters that change when a switchover pauses writes: with CLIENT PAUSE, or in a cluster at a replica's request.</summary>
    private static async Task<string> CountPausesAsync(PlainConnection connection)
    {
        try
        {
            var commands = await connection.AskAsync("INFO commandstats", CancellationToken.None);
            var messages = await connection.AskAsync("CLUSTER INFO", CancellationToken.None);
            return string.Concat($"{commands}\n{messages}".Split('\n').Where(line =>
                line.StartsWith("cmdstat_client|pause:", StringComparison.Ordinal)
                || line.StartsWith("cluster_stats_messages_mfstart_received:", StringComparison.Ordinal)));
        }
        catch (IOException)
        {
            return "closed"; // on a busy host, the switchover may already have demoted the node
        }
    }

    private async Task KillPrimaryAsync(params LocalNode[] others)
    {
        await extraFaults.BeginAsync(shard);
        await deployment.KillAsync([Primary, .. others]);
        _primaryLostAt = deployment.Ledger.Now;
    }

    /// <summary>Starts the killed nodes, waits for the planned shape, and counts the nodes that have taken the primary's place.</summary>
    private async Task VerifyRecoveryAsync()
    {
        await Task.WhenAll(shard.Select(node => node.ReviveAsync(deployment.SearchPath)));
        await extraFaults.WaitForEndAsync();
        var faultsEndedAt = deployment.Ledger.Now;
        await WaitUntilAsync(deployment, "the shard to return to its planned shape", () => HasPlannedShapeAsync(faultsEndedAt), s_recoveryPause);
        await WaitForArmedLoopsAsync();
        var successors = await watch.WritersSinceAsync(_primaryLostAt);
        if (successors.Count > _allowedSuccessors)
            throw new ScenarioFailedException($"{string.Join(" and ", successors)} each accepted writes after {Primary.Name} was lost");
    }

    /// <summary>Whether one node has all the others as replicas, has accepted a write since that time, and is named by every sentinel.</summary>
    private async Task<bool> HasPlannedShapeAsync(TimeSpan since)
    {
        var current = (await deployment.Nodes.ShardsAsync()).FirstOrDefault(nodes => nodes.Any(node => node.Name == Primary.Name));
        if (current?.Count != shard.Count || watch.LastConfirmedBy(current[0]) < since.Ticks)
            return false;
        var views = await Task.WhenAll(deployment.Nodes.Running().Where(node => node.IsSentinel).Select(node => node.AskAsync("INFO", "sentinel")));
        return views.All(view => view.Contains($"status=ok,address={current[0].Address},", StringComparison.Ordinal));
    }

    private Task WaitForArmedLoopsAsync() => Task.WhenAll(
        shard.Select(node => WaitUntilAsync(deployment, $"the monitor loop of {node.Name} to be armed", node.HasArmedMonitorLoopAsync, s_recoveryPause)));

    private Task WaitForConfirmedWriteAsync()
    {
        var now = deployment.Ledger.Now.Ticks;
        return WaitUntilAsync(deployment, "a replica to confirm a write", () => Task.FromResult(watch.LastConfirmedBy(Primary) > now));
    }

    private async Task<long> OffsetAsync(string field) => long.Parse((await Primary.InfoAsync())[field].Single(), CultureInfo.InvariantCulture);

    /// <summary>Suspends a replica and closes its link, so that it misses the following writes. The other replica reconnects.</summary>
    private async Task<LocalNode> DetachReplicaAsync()
    {
        var replica = shard[random.Next(1, shard.Count)];
        await replica.SignalAsync("STOP");
        await Primary.AskAsync("CLIENT", "KILL", "TYPE", "replica");
        await WaitUntilAsync(deployment, "the other replica to reconnect", async () =>
            (await Primary.InfoAsync())["slave0"].Any(link => link.Contains("state=online", StringComparison.Ordinal)));
        return replica;
    }

    /// <summary>Waits for a new primary, and checks that it is not behind the replica that confirmed the killed primary's last write.</summary>
    private async Task<Promotion> VerifyPromotionAsync(LocalNode? except = null)
    {
        var promotion = await FindPromotionAsync(s_timeout, except) ?? throw new ScenarioFailedException($"no replica took over from {Primary.Name}");
        var confirmed = watch.LastConfirmedBy(Primary);
        var found = 0L;
        await WaitUntilAsync(deployment, $"{promotion.Node.Name} to serve {watch.KeyOf(Primary)}", async () =>
            long.TryParse(await promotion.Node.AskAsync("GET", watch.KeyOf(Primary)), CultureInfo.InvariantCulture, out found));
        if (found < confirmed)
            throw new ScenarioFailedException($"{promotion}, but lacks writes to {Primary.Name} that another replica has confirmed");
        return promotion;
    }

    /// <returns>The shard's running primary, or null if there is none in time.</returns>
    private async Task<Promotion?> FindPromotionAsync(TimeSpan timeout, LocalNode? except = null)
    {
        var began = deployment.Ledger.Now;
        while (deployment.Ledger.Now - began < timeout)
        {
            foreach (var node in shard.Where(node => node != except && node.Pid is not null))
            {
                if ((await node.InfoAsync())["role"].Contains("master", StringComparer.Ordinal))
                    return new(node, deployment.Ledger.Now - began);
            }

            await Task.Delay(s_pause);
        }

        return null;
    }

    private sealed record Promotion(LocalNode Node, TimeSpan After)
    {
        public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Node.Name} became the primary after {After.TotalSeconds:0.0} s");
    }
}
