namespace RedisInfra.Chaos;

/// <summary>Injects a step's <see cref="ExtraFaults"/>. They begin just before the primary is lost, and end by themselves.</summary>
internal sealed class ExtraFaultInjector(NodeInventory nodes, ExtraFaults faults, Random random)
{
    private const int BusyThreadsPerCpu = 4;
    private const int LoadMilliseconds = 10_000;

    private readonly List<Task> _active = [];

    public async Task BeginAsync(IEnumerable<LocalNode> shard)
    {
        if (faults.HasFlag(ExtraFaults.KilledLoops))
            await Task.WhenAll(shard.Select(node => node.KillMonitorLoopAsync()));

        if (faults.HasFlag(ExtraFaults.SilentSentinel) || faults.HasFlag(ExtraFaults.SilentMajority))
        {
            var sentinels = nodes.Running().Where(node => node.IsSentinel).ToArray();
            random.Shuffle(sentinels);
            foreach (var sentinel in sentinels.Take(faults.HasFlag(ExtraFaults.SilentMajority) ? (sentinels.Length / 2) + 1 : 1))
            {
                await sentinel.SignalAsync("STOP");
                // The silence may end during the fast failover, or during the sentinels' own election.
                _active.Add(ResumeAsync(sentinel, TimeSpan.FromMilliseconds(random.Next(1_000, 7_000))));
            }
        }

        if (faults.HasFlag(ExtraFaults.CpuLoad))
        {
            for (var i = 0; i < BusyThreadsPerCpu * Environment.ProcessorCount; i++)
                _active.Add(Task.Factory.StartNew(KeepCpuBusy, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        }
    }

    public Task WaitForEndAsync() => Task.WhenAll(_active);

    private static async Task ResumeAsync(LocalNode node, TimeSpan delay)
    {
        await Task.Delay(delay);
        await node.SignalAsync("CONT");
    }

    private static void KeepCpuBusy()
    {
        var end = Environment.TickCount64 + LoadMilliseconds;
        while (Environment.TickCount64 < end)
            Thread.SpinWait(1_000);
    }
}
