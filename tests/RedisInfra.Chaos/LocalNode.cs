using System.Globalization;

namespace RedisInfra.Chaos;

/// <summary>A node of the local platform, with operations to query it, kill it and damage its files.</summary>
internal sealed class LocalNode(string directory)
{
    /// <summary>The variables in the node's node.env.</summary>
    private readonly ILookup<string, string> _variables = File.ReadLines(Path.Combine(directory, "conf", "node.env"))
        .Select(line => line.Split('=', 2))
        .Where(parts => parts.Length == 2)
        .ToLookup(parts => parts[0], parts => parts[1].Trim('\''), StringComparer.Ordinal);

    public string Name => Path.GetFileName(directory);

    public bool IsSentinel => _variables["NODE_KIND"].Contains("sentinel", StringComparer.Ordinal);

    public string Address => $"{_variables["HOST"].Single()}:{_variables["PORT"].Single()}";

    /// <summary>The operator's password, or null without authentication.</summary>
    public string? Password =>
        _variables["AUTH"].Contains("yes", StringComparer.Ordinal) ? File.ReadAllText(Path.Combine(directory, "secrets", "operator")).Trim() : null;

    /// <summary>The path of the CA certificate that clients trust, or null without TLS.</summary>
    public string? CaFile => _variables["TLS"].Contains("yes", StringComparer.Ordinal) ? Path.Combine(directory, "secrets", "ca.crt") : null;

    public int? Pid
    {
        get
        {
            try
            {
                var pid = int.Parse(File.ReadAllText(Path.Combine(directory, "run", "pid")), CultureInfo.InvariantCulture);
                return File.ReadAllText($"/proc/{pid}/cmdline").Contains(directory, StringComparison.Ordinal) ? pid : null;
            }
            catch (Exception e) when (e is IOException or FormatException)
            {
                return null;
            }
        }
    }

    /// <summary>Kills the node's whole process group, as when a container dies.</summary>
    public async Task KillAsync()
    {
        if (Pid is { } pid)
            await Tool.RunAsync("kill", null, "-KILL", "--", $"-{pid}");
        while (Pid is not null)
            await Task.Delay(10);
    }

    /// <summary>Sends a signal, such as <c>STOP</c>, to the server alone. The node's scripts keep running.</summary>
    public Task SignalAsync(string signal) => Tool.RunAsync("kill", null, $"-{signal}", $"{Pid}");

    /// <summary>Restarts the node as an update does, with a switchover if it is a primary. Ignores a failure.</summary>
    /// <param name="searchPath">The PATH on which the node finds its server.</param>
    public Task RestartAsync(string searchPath) => RunVerbAsync("restart", searchPath);

    /// <summary>Starts the node if it has exited, as a container runtime would. It repairs nothing.</summary>
    public Task ReviveAsync(string searchPath) => RunVerbAsync("revive", searchPath);

    /// <summary>Kills the shells of the node's monitor loop, and leaves their supervisor running.</summary>
    public async Task KillMonitorLoopAsync()
    {
        var shells = await Tool.RunAsync("pgrep", null, "-g", $"{Pid}", "-f", $"node.sh monitor-server {Pid}$");
        if (shells.Length == 0)
            throw new ScenarioFailedException($"{Name} has no monitor loop");
        await Tool.RunAsync("kill", null, ["-KILL", .. shells.Split('\n', StringSplitOptions.RemoveEmptyEntries)]);
    }

    /// <summary>Returns how often the monitor loop has reported that the server is full. It does so at most once a minute.</summary>
    public int CountFullReports() =>
        File.ReadLines(Path.Combine(directory, "run", "log")).Count(line => line.Contains("[client-groups]", StringComparison.Ordinal));

    public async Task<bool> HasArmedMonitorLoopAsync() => (await AskAsync("CLIENT", "LIST")).Contains(":armed ", StringComparison.Ordinal);

    /// <summary>Returns the fields of INFO replication, or none if the node does not answer.</summary>
    public async Task<ILookup<string, string>> InfoAsync()
    {
        var reply = await AskAsync("INFO", "replication");
        return reply.Split('\n', StringSplitOptions.TrimEntries)
            .Select(line => line.Split(':', 2))
            .Where(parts => parts.Length == 2)
            .ToLookup(parts => parts[0], parts => parts[1], StringComparer.Ordinal);
    }

    /// <summary>Returns the node's reply, or an empty string if it does not answer.</summary>
    public Task<string> AskAsync(params string[] command) => Tool.RunAsync("timeout", Password, ["5", "redis-cli", .. ClientOptions(), .. command]);

    public NodeSession Connect() => new(Tool.Start("redis-cli", Password, ClientOptions()));

    /// <summary>Damages one of the files that the node needs to restart.</summary>
    /// <param name="fixedDamage">The damage to do, or null for a random file and a random kind of damage.</param>
    /// <returns>A description of the damage, for the log.</returns>
    public string Damage(Random random, FileDamage? fixedDamage)
    {
        var data = Path.Combine(directory, "data");
        var files = Directory.EnumerateFiles(data, "*", SearchOption.AllDirectories)
            .Where(f => Path.GetFileName(f) is "dump.rdb" or "nodes.conf" || Path.GetDirectoryName(f)!.EndsWith("appendonlydir", StringComparison.Ordinal))
            .Where(f => new FileInfo(f).Length > 0)
            .Order(StringComparer.Ordinal)
            .ToArray();
        if (files.Length == 0)
            return "found no file to damage";
        var file = fixedDamage is null
            ? files[random.Next(files.Length)]
            : files.Last(f => f.EndsWith(fixedDamage.Ending, StringComparison.Ordinal));
        var length = new FileInfo(file).Length;
        var kind = fixedDamage?.Kind ?? (DamageKind)random.Next(4);
        var distanceToNextWrite = File.ReadAllBytes(file).AsSpan((int)(length / 2)).IndexOf("\n*"u8) + 1;
        using var stream = new FileStream(file, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        switch (kind)
        {
            case DamageKind.CutInHalf:
                stream.SetLength(length / 2);
                break;
            case DamageKind.Emptied:
                stream.SetLength(0);
                break;
            case DamageKind.CutBetweenWrites:
                stream.SetLength((length / 2) + distanceToNextWrite);
                break;
            default:
                stream.Position = length / 3;
                stream.Write(new byte[Math.Min(4096, length - stream.Position)]);
                break;
        }

        return $"damaged {Path.GetRelativePath(data, file)} ({kind})";
    }

    private Task<string> RunVerbAsync(string verb, string searchPath) =>
        Tool.RunAsync("env", null, $"PATH={searchPath}", "sh", Path.Combine(Path.GetDirectoryName(directory)!, "bin", "local.sh"), verb, directory);

    private string[] ClientOptions()
    {
        string[] user = Password is null ? [] : ["--user", "operator", "--no-auth-warning"];
        string[] tls = CaFile is { } caFile ? ["--tls", "--cacert", caFile] : [];
        return ["-h", _variables["HOST"].Single(), "-p", _variables["PORT"].Single(), .. tls, .. user];
    }
}
