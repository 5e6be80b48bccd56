using System.Globalization;
using Pulumi;
using Pulumi.Command.Local;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components.Local;

/// <summary>Runs the stack's Prometheus as a local process, in a directory next to those of the deployments.</summary>
internal sealed class LocalPrometheus(string home)
{
    private const string Entry = "prometheus.sh";
    private const string Arguments = "arguments";

    public Command Register(PrometheusRequest request, ProgramEngine engine)
    {
        var arguments = string.Join('\n', PrometheusFiles.ArgumentsOf(Path.Combine(home, "conf"), Path.Combine(home, "data"), ListenOn(request.Port)));
        var bundle = request.Files.Apply(files => files.Add(Arguments, arguments)
            .Aggregate(new FileBundle(), (all, file) => all.Add($"conf/{file.Key}", file.Value))
            .EndWith($"exec {Script("\"$1\"")}"));
        var commands = new LocalCommands(request, engine, home);
        var server = new LocalCommand($"{request.Name}-server", home, bundle) { Delete = Script("delete"), Probe = Script("probe") };
        return commands.Register(server, commands.Scripts(Entry, LocalCommands.BundleOf(Entry, []))).Resource;
    }

    public HostProcess Describe(string name) => new(name, Path.Combine(home, LocalLayout.Bin, Entry), home);

    /// <summary>Checks that Prometheus is installed and that no other process uses the port.</summary>
    public IEnumerable<SettingError> Check(int port)
    {
        if (!OperatingSystem.IsLinux())
            yield break; // the deployments are refused already

        if (LocalHost.Prometheus.FirstOrDefault(need => need.Found is null) is { } missing)
        {
            yield return new SettingError("monitoring.prometheus.enabled", "true", $"needs prometheus and promtool on the PATH; install them ({missing.Remedy})");
        }

        if (!Listens(port) && LocalHost.InUse(port))
        {
            yield return new SettingError("monitoring.prometheus.port", port.ToString(CultureInfo.InvariantCulture),
                "is in use by another process; stop that process, or set a free port, preferably under `redisinfra:defaults`")
            { Code = "port-in-use" };
        }
    }

    // Whether this Prometheus is running and listens on the port.
    private bool Listens(int port) => LocalHost.IsHeld(Path.Combine(home, "run", "lock"))
        && File.ReadLines(Path.Combine(home, "run", "applied", Arguments)).Any(line => line.EndsWith(ListenOn(port), StringComparison.Ordinal));

    private static string ListenOn(int port) => string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}");

    private string Script(string verb) => $"sh {ShellWord.Of(Path.Combine(home, LocalLayout.Bin, Entry))} {verb} {ShellWord.Of(home)}";
}
