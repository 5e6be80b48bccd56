using RedisInfra.EndToEnd.Tests;

namespace RedisInfra.Chaos;

/// <summary>One local deployment that the CLI updates while a client writes to it.</summary>
internal sealed class DeploymentUnderTest : IAsyncDisposable
{
    private const int FirstWrites = 100;

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(5);

    private readonly TestProject _project;
    private readonly WritingClient _client;

    /// <param name="clock">The servers' clock, or null for the machine's own.</param>
    public DeploymentUnderTest(DeploymentSettings initial, HostClock? clock)
    {
        var path = Environment.GetEnvironmentVariable("PATH") ?? "";
        SearchPath = clock is null ? path : $"{clock.WrapperDirectory}:{path}";
        _project = new(initial.ToYaml()) { CommandPrefix = ["env", $"PATH={SearchPath}"] };
        Nodes = new(Path.Combine(_project.Root, ".redisinfra", "nodes", "local", "store"));
        _client = new(Nodes.ClientOptions, Ledger);
        IsDurable = initial.IsDurable;
    }

    public string Root => _project.Root;

    /// <summary>The PATH for every command that starts a server, so that all servers share one clock.</summary>
    public string SearchPath { get; }

    public NodeInventory Nodes { get; }

    public WriteLedger Ledger { get; } = new();

    /// <summary>Whether every acknowledged write is on disk, so that any node may be killed.</summary>
    public bool IsDurable { get; set; }

    /// <summary>Starts the client and waits for its first writes, because a node cannot be repaired from a replica that has no keys.</summary>
    /// <returns>Whether the writes were acknowledged in time.</returns>
    public async Task<bool> StartWritingAsync()
    {
        _client.Start();
        var deadline = Ledger.Now + s_timeout;
        while (Ledger.Count < FirstWrites && Ledger.Now < deadline)
            await Task.Delay(20);
        return Ledger.Count >= FirstWrites;
    }

    /// <summary>Applies the settings with <c>redisinfra up</c>. A timeout counts as a failure.</summary>
    public async Task<ProcessResult> UpAsync(DeploymentSettings settings)
    {
        WriteStack(settings);
        var up = _project.Run("up", "--yes", "--skip-drills");
        var timedOut = await Task.WhenAny(up, Task.Delay(s_timeout)) != up;
        var result = timedOut ? new ProcessResult(-1, "", $"up did not finish within {s_timeout}") : await up;
        if (result.ExitCode == 0)
            IsDurable = settings.IsDurable;
        return result;
    }

    /// <summary>Starts <c>redisinfra up</c> and kills it after the delay.</summary>
    /// <returns>False if it had exited by then.</returns>
    public async Task<bool> KillUpAfterAsync(DeploymentSettings settings, TimeSpan delay)
    {
        WriteStack(settings);
        using var up = _project.Start("up", "--yes", "--skip-drills");
        _ = up.StandardOutput.ReadToEndAsync();
        _ = up.StandardError.ReadToEndAsync();
        await Task.WhenAny(up.WaitForExitAsync(), Task.Delay(delay));
        var wasRunning = !up.HasExited;
        up.Kill();
        await up.WaitForExitAsync();
        return wasRunning;
    }

    /// <summary>Kills the nodes together. The last writes before that may be lost, unless only sentinels are killed.</summary>
    public Task KillAsync(params IReadOnlyList<LocalNode> victims)
    {
        Task KillAllAsync() => Task.WhenAll(victims.Select(victim => victim.KillAsync()));
        return victims.All(victim => victim.IsSentinel) ? KillAllAsync() : Ledger.AllowLossDuringAsync(KillAllAsync);
    }

    /// <summary>Stops the client, and returns the acknowledged writes that are missing although their loss was not allowed.</summary>
    public async Task<IReadOnlyList<(string Key, TimeSpan At)>> FindLostWritesAsync()
    {
        var missing = await _client.FindMissingWritesAsync();
        return [.. missing.Where(write => !Ledger.IsLossAllowed(write.At))];
    }

    /// <summary>Kills all nodes and keeps their files for inspection.</summary>
    public async Task AbandonAsync()
    {
        await _client.DisposeAsync();
        foreach (var node in Nodes.Running())
            await node.KillAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        await _project.DisposeAsync();
    }

    // Until the update has succeeded, a node may run with either the old or the new persistence mode.
    private void WriteStack(DeploymentSettings settings)
    {
        IsDurable &= settings.IsDurable;
        _project.WriteStack(settings.ToYaml());
    }
}
