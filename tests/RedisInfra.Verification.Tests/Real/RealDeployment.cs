using System.Collections.Immutable;
using System.Diagnostics;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>A planned deployment as real processes on this host, in a directory of its own.</summary>
public sealed class RealDeployment : IAsyncDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("redisinfra-verification-").FullName;
    private readonly RedisPlan _plan;
    private readonly AuthSettings _auth;
    private readonly RunningCertificates? _certificates;

    private RealDeployment(RedisPlan plan, RedisSettings settings) =>
        (_plan, _auth, _certificates) = (plan, settings.Auth, settings.Tls.Enabled ? CreateCertificates() : null);

    public RunningDeployment Running => new()
    {
        Name = _plan.Deployment,
        Topology = _plan.Topology,
        Platform = "local",
        Shape = _plan.Shape,
        IsFastFailoverOff = _plan.Nodes[0].Facts.Contains("FAST_FAILOVER='no'", StringComparison.Ordinal),
        SentinelMaster = _plan.SentinelMaster,
        Budgets = new() { All = new() { WriteGap = Duration.TryParse(NoBudget.WriteGap, out var gap) ? gap : null } },
        Password = _auth.Enabled ? PasswordOf(AclUsers.Application) : null,
        OperatorPassword = _auth.Enabled ? PasswordOf(AclUsers.Operator) : null,
        Users = _auth.Users.IsEmpty ? null : _auth.Users.ToImmutableSortedDictionary(
            u => u.Key, u => new RunningUser { Password = PasswordOf(u.Key), Settings = u.Value, DisabledCommands = _auth.DisabledCommands }, StringComparer.Ordinal),
        Tls = _certificates is not null,
        Certificates = _certificates,
        Nodes = [.. _plan.Nodes.Select(RunningNodeOf)],
    };

    public static async Task<RealDeployment> StartAsync(RedisTopology topology, RedisSettings settings, int port)
    {
        settings = settings with { Networking = new NetworkingSettings { Port = port, SentinelPort = port + 10 } };
        var name = $"verify-{topology.Kind}";
        var plan = topology.Plan(name, settings, new SharedHostAddressing("127.0.0.1", topology, settings));
        var deployment = new RealDeployment(plan, settings);
        try
        {
            deployment.WriteFiles();
            // As on the platform `local`: new nodes do not ask for an earlier identity, and `form` waits for them.
            await Task.WhenAll(plan.Nodes.Select(n => ShAsync($"PEERS_MAY_KNOW_ID=no {deployment.Launch(n)}")));
            await ShAsync(deployment.NodeCommand(deployment._root, "form"));
            return deployment;
        }
        catch
        {
            await deployment.DisposeAsync();
            throw;
        }
    }

    public static async Task<string> ShAsync(string command)
    {
        using var process = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", command]) { RedirectStandardOutput = true, UseShellExecute = false })!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode == 0
            ? output
            : throw new InvalidOperationException($"exit {process.ExitCode} of {command}");
    }

    /// <summary>Adds lines to the data nodes' configuration, for their next start.</summary>
    public void AddDirectives(string lines)
    {
        foreach (var node in _plan.Nodes.Where(node => node.Kind == NodeKind.Data))
            Write(Path.Combine(HomeOf(node), "conf", "redis.conf"), $"{lines}\n{node.Configuration}");
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_plan.Nodes.Select(n => ShAsync(
            $"{CrashCommand(n)}; n=0; while kill -0 $(cat {HomeOf(n)}/run/pid) 2>/dev/null && [ $n -lt 100 ]; do n=$((n+1)); sleep 0.02; done")));
        Directory.Delete(_root, recursive: true);
    }

    private static string PasswordOf(string user) => $"secret-of-{user}";

    // The CA in use comes second, so that a client fails if it reads only the first of a bundle.
    private static RunningCertificates CreateCertificates()
    {
        var (unused, inUse) = (CompanyCertificates.Create(), CompanyCertificates.Create());
        return new() { Authority = $"{unused.Root}\n{inUse.Root}\n", Certificate = inUse.Chain, Key = inUse.Key };
    }

    private string HomeOf(NodePlan node) => Path.Combine(_root, node.Name);

    private string CrashCommand(NodePlan node) => $"kill -9 $(cat {HomeOf(node)}/run/pid) 2>/dev/null";

    private string NodeCommand(string home, string verb) => $"NODE_HOME={home} sh {_root}/scripts/node.sh {verb} 2>>{home}/log";

    // The shell that setsid starts becomes the server, so the shell's process id is the server's.
    private string Launch(NodePlan node)
    {
        var home = HomeOf(node);
        return $"NODE_HOME={home} setsid sh -c 'echo $$ >{home}/run/pid; exec sh {_root}/scripts/node.sh start' >>{home}/log 2>&1 </dev/null &";
    }

    private string StartCommand(NodePlan node)
    {
        var home = HomeOf(node);
        return $"{Launch(node)} n=0; until {NodeCommand(home, "ready")}; do n=$((n+1)); [ $n -lt 300 ] || exit 1; sleep 0.05; done";
    }

    private RunningNode RunningNodeOf(NodePlan node) => RunningNode.Of(node, new NodeControl
    {
        Crash = CrashCommand(node),
        Freeze = $"kill -STOP $(cat {HomeOf(node)}/run/pid)",
        Thaw = $"kill -CONT $(cat {HomeOf(node)}/run/pid)",
        Restart = $"{NodeCommand(HomeOf(node), "stop")}; {StartCommand(node)}",
        Switchover = NodeCommand(HomeOf(node), "switchover"),
        Failover = NodeCommand(HomeOf(node), "failover"),
        // The start command waits for readiness, which needs another node to be promoted first. So a rebirth only launches the node.
        Rebirth = $"{CrashCommand(node)}; sleep 0.1; rm -rf {HomeOf(node)}/data; mkdir {HomeOf(node)}/data; {Launch(node)}",
    });

    private void WriteFiles()
    {
        foreach (var script in NodeScripts.All)
            Write(Path.Combine(_root, "scripts", script.Key), script.Value);
        Write(Path.Combine(_root, "conf", "deployment.env"), _plan.Facts);
        WriteSecrets(_root, NodeKind.Data);
        foreach (var node in _plan.Nodes)
        {
            var home = HomeOf(node);
            Write(Path.Combine(home, "conf", "node.env"), node.Facts);
            Write(Path.Combine(home, "conf", node.Kind == NodeKind.Sentinel ? "sentinel.conf" : "redis.conf"), node.Configuration);
            WriteSecrets(home, node.Kind);
            Directory.CreateDirectory(Path.Combine(home, "run"));
        }
    }

    private void WriteSecrets(string home, NodeKind kind)
    {
        var users = AclUsers.Own.Concat(_auth.Users.Keys).ToList();
        foreach (var user in users)
            Write(Path.Combine(home, "secrets", user), PasswordOf(user));
        var passwords = users.ToDictionary(user => user, user => ImmutableArray.Create(PasswordOf(user)), StringComparer.Ordinal);
        Write(Path.Combine(home, "secrets", "users.acl"), AclUsers.Render(kind, passwords, _auth));
        if (_certificates is null)
            return;
        Write(Path.Combine(home, "secrets", "ca.crt"), _certificates.Authority);
        Write(Path.Combine(home, "secrets", "tls.crt"), _certificates.Certificate);
        Write(Path.Combine(home, "secrets", "tls.key"), _certificates.Key);
    }

    private static void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }
}
