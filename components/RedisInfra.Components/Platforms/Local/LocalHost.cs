using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components.Local;

/// <summary>Checks that this machine has the programs, modules and free ports that a deployment needs.</summary>
internal sealed class LocalHost(LocalLayout layout, string? server)
{
    public const string NeedsLinux = "local-needs-linux";

    private static HostNeed Server => HostNeed.Program("nodes", InstallAdvice.For(apt: "redis-server"), "redis-server", "valkey-server");

    private static HostNeed Exporter =>
        HostNeed.Program("monitoring.enabled", InstallAdvice.For(apt: "prometheus-redis-exporter"), "prometheus-redis-exporter", "redis_exporter");

    /// <summary>The Prometheus server, and promtool, which validates its files.</summary>
    internal static ImmutableArray<HostNeed> Prometheus => [PrometheusProgram("prometheus"), PrometheusProgram("promtool")];

    private static HostNeed PrometheusProgram(string name) =>
        HostNeed.Program("monitoring.prometheus", InstallAdvice.For(apt: "prometheus"), name) with { Optional = true };

    /// <summary>What to do on a system other than Linux.</summary>
    private static string Alternative =>
        "run `redisinfra up --stack dev`, which deploys to Docker" + (OperatingSystem.IsWindows() ? ", or run this stack in WSL" : "");

    public static IEnumerable<HostNeed> Needs => OperatingSystem.IsLinux() ? Programs : [new("Linux", "nodes", Alternative, Found: null)];

    private static IEnumerable<HostNeed> Programs =>
    [
        Server,
        HostNeed.Program("node scripts", InstallAdvice.RedisCli, "redis-cli", "valkey-cli"),
        HostNeed.Program("node lock files", InstallAdvice.For(apt: "util-linux"), "flock"),
        HostNeed.Program("background processes", InstallAdvice.For(apt: "util-linux"), "setsid"),
        Exporter with { Optional = true },
        .. Prometheus,
        HostNeed.Program("partition drill, as root", InstallAdvice.For(apt: "iptables"), "iptables") with { Optional = true },
        PulumiCli.Need with { Optional = true },
    ];

    public IEnumerable<SettingError> Check(RedisPlan plan)
    {
        // The node scripts need flock, setsid and /proc.
        if (!OperatingSystem.IsLinux())
        {
            yield return new("platform.kind", "local", $"runs only on Linux; {Alternative}") { Code = NeedsLinux };
            yield break;
        }

        if (!IsUsableDirectory(layout.Root))
        {
            const string Message = "the nodes cannot run under a path with [brackets], a backslash or a line break; rename that folder, or set another directory";
            yield return new("platform.directory", layout.Root, Message) { Code = "unusable-directory" };
        }

        if (server is not null)
        {
            if (!File.Exists(server))
                yield return new(
                    LocalPlatform.ServerSetting,
                    server,
                    "does not exist; correct the path, or remove this setting to use redis-server from the PATH")
                { Code = "file-not-found" };
        }
        else if (Server.Found is null)
        {
            yield return new SettingError("platform.kind", "local",
                $"needs redis-server on the PATH; install it ({Server.Remedy})");
        }

        if (plan.Exporter is not null && Exporter.Found is null)
        {
            yield return new SettingError("monitoring.enabled", "true",
                $"needs an exporter on the PATH; install it ({Exporter.Remedy})");
        }

        foreach (var error in Modules(plan).Concat(plan.Nodes.SelectMany(Ports)).Concat(ExporterPort(plan)))
        {
            yield return error;
        }
    }

    // Redis takes the path of redis.conf as a glob, and starts with its defaults if that matches no file. The node scripts read paths line by line, and
    // `echo` expands backslashes.
    private static bool IsUsableDirectory(string path)
    {
        var hasBrackets = path.Split('/').Any(folder => folder.Split('[', 2) is [_, var rest] && rest.Contains(']', StringComparison.Ordinal));
        return !hasBrackets && !path.AsSpan().ContainsAny('\\', '\n');
    }

    /// <summary>Returns the modules that are installed with a server: <c>PREFIX/bin/redis-server</c> has them under <c>PREFIX/lib</c>.</summary>
    public static ModuleBundle BundleOf(string? server) => ModuleBundle.OfRedis(Path.GetFullPath($"{server ?? Server.Found}/../.."));

    private IEnumerable<SettingError> Modules(RedisPlan plan)
    {
        var planned = plan.DataNodes.First().Directives.Where(d => d.Name == "loadmodule").Select(d => d.Value.Split(' ')[0]).ToList();
        var bundle = BundleOf(server);
        var isBundlePlanned = !bundle.Files.Except(planned.Select(Path.GetFileName), StringComparer.Ordinal).Any();
        var missing = planned.FindAll(path => !File.Exists(path));
        var missingFromBundle = missing.FindAll(path => isBundlePlanned && bundle.Paths.Contains(path, StringComparer.Ordinal));
        if (missingFromBundle.Count > 0)
        {
            yield return new(ModuleBundle.Setting, "true",
                $"{bundle.Directory} lacks {string.Join(", ", missingFromBundle.Select(Path.GetFileName))}; set `{LocalPlatform.ServerSetting}` to a Redis 8 that was "
                + "installed with its modules, list the modules' paths in `modules`, or use the `docker` platform")
            { Code = "no-bundled-modules" };
        }

        foreach (var module in missing.Where(path => !missingFromBundle.Contains(path)))
        {
            yield return new("modules", module, "does not exist; use the path of a module on this machine") { Code = "file-not-found" };
        }
    }

    private IEnumerable<SettingError> Ports(NodePlan node)
    {
        var bus = node.FurtherPorts.Where(port => !HasBusPort(node.Name, port));
        return node.ClientPorts.SelectMany((port, index) => Port(node.Name, node.SettingOf(port), port, index == 0 ? bus : []));
    }

    // A running node keeps its bus port when `tls.port` moves its clients' port.
    private bool HasBusPort(string name, int port)
    {
        var applied = Path.Combine(layout.Nodes, name, "run", "applied", "redis.conf");
        return File.Exists(applied)
            && IsHeld(Path.Combine(layout.Nodes, name, "run", "lock"))
            && File.ReadLines(applied).Contains($"cluster-announce-bus-port {Text(port)}", StringComparer.Ordinal);
    }

    private IEnumerable<SettingError> ExporterPort(RedisPlan plan) =>
        plan.Exporter is { } address ? Port(LocalLayout.Exporter, "monitoring.port", address.Port, []) : [];

    private IEnumerable<SettingError> Port(string name, string path, int port, IEnumerable<int> further)
    {
        var holder = FindPortOwner(port);
        if (holder == name)
            yield break;

        // If running nodes exchanged ports, their peers would mistake each for the port's previous owner.
        if (holder is not null)
        {
            yield return new(path, Text(port),
                $"the port for {name} is currently used by {holder}; set `{path}` so that no node takes over another node's port")
            { Code = "port-of-other-node" };
            yield break;
        }

        if (InUse(port) && LocalProcess.All().FirstOrDefault(process => ListensOn(process.Home, port)) is { } other)
        {
            yield return OfOtherDeployment(name, path, port, other.Home);
            yield break;
        }

        foreach (var used in further.Prepend(port).Where(InUse))
        {
            yield return new(path, Text(used),
                $"the port for {name} is in use by another process; stop that process, or set `{path}` to a free first port")
            { Code = "port-in-use" };
        }
    }

    private static SettingError OfOtherDeployment(string name, string path, int port, string home)
    {
        var deployment = new LocalAccess(Path.GetDirectoryName(home)!);
        var message = $"the port for {name} is used by {Path.GetFileName(home)} of stack '{deployment.Stack}', which has its data in {deployment.Location}. "
            + $"If you renamed that deployment or its stack, restore the name, because a new name starts empty (docs/how-to/pulumi.md#rename-move-or-copy). Otherwise set `{path}` to a free first port";
        return new(path, Text(port), message) { Code = "port-of-other-deployment" };
    }

    private static string Text(int port) => port.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the name of this deployment's running node or exporter that listens on the port, or null.</summary>
    private string? FindPortOwner(int port)
    {
        if (!Directory.Exists(layout.Nodes))
            return null;
        var owner = Directory.EnumerateDirectories(layout.Nodes)
            .FirstOrDefault(home => ListensOn(home, port) && IsHeld(Path.Combine(home, "run", "lock")));
        return Path.GetFileName(owner);
    }

    private static bool ListensOn(string home, int port)
    {
        bool IsExporterPort(string line) =>
            line.StartsWith("LISTEN=", StringComparison.Ordinal) && line.EndsWith($":{Text(port)}'", StringComparison.Ordinal);

        var lines = ReadAppliedVariables(home);
        var facts = DeployedFiles.ParseFacts(string.Join('\n', lines));
        var both = BothPorts.Find(facts.GetValueOrDefault(BothPorts.Variable), port);
        int[] samePorts = both is null ? [port] : [both.Plain, both.Tls];
        return samePorts.Any(same => facts.GetValueOrDefault("PORT") == Text(same)) || lines.Any(IsExporterPort);
    }

    /// <summary>Reads the variables that the process was started with.</summary>
    private static string[] ReadAppliedVariables(string home)
    {
        string[] candidates = ["run/applied/node.env", "run/applied/exporter.env", "conf/node.env", "conf/exporter.env"];
        var file = candidates.Select(candidate => Path.Combine(home, candidate)).FirstOrDefault(File.Exists);
        return file is null ? [] : File.ReadAllLines(file);
    }

    // Like local.sh, this tests the lock and not the process id, which may have been reused or may belong to a zombie.
    internal static bool IsHeld(string file)
    {
        try
        {
            using var taken = new FileStream(file, FileMode.Open, FileAccess.ReadWrite, FileShare.None);
            return false;
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }

    internal static bool InUse(int port)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            // Bind like Redis does, so that lingering connections of an exited process do not count.
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, optionValue: true);
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return false;
        }
        catch (SocketException)
        {
            return true;
        }
    }
}
