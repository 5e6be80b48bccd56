using System.Globalization;
using RedisInfra.Components;

namespace RedisInfra.Engine;

/// <summary>Writes the services that keep a platform's processes running.</summary>
internal sealed class ProcessUnits(UnitContext context)
{
    // The service waits instead of failing, so that it survives a `destroy` and takes over again after the next `up`.
    private const string StartOnceDeployed = """[ -f "$1/run/pid" ] || echo "waiting for an update to create $1"; """
        + """until [ -f "$1/run/pid" ]; do sleep 2; done; exec sh "$0" service "$1" """;

    private const string StopIfDeployed = """[ ! -f "$1/run/pid" ] || exec sh "$0" stop "$1" """;

    /// <summary>Returns a service for each process. Each is ordered after all earlier ones, so that systemd stops them one at a time.</summary>
    public List<SystemdUnit> Of(IEnumerable<HostProcess> processes)
    {
        var units = new List<SystemdUnit>();
        foreach (var process in processes)
            units.Add(Service(process, after: units.Select(unit => unit.Name)));
        return units;
    }

    // With the default OOMPolicy, systemd would stop the server when the kernel kills its background save.
    private SystemdUnit Service(HostProcess process, IEnumerable<string> after) => new(context.NameOf(process.Name, "service"), $"""
        [Unit]
        Description={process.Name} of {context.Title}
        PartOf={context.Target}
        After={string.Join(' ', after.Prepend("network.target"))}
        RequiresMountsFor={UnitText.Quoted(process.Home)}
        StartLimitIntervalSec=0

        [Service]
        {context.ServiceLines}
        ExecStart={Shell(StartOnceDeployed, process)}
        ExecStop={Shell(StopIfDeployed, process)}
        TimeoutStopSec={process.StopSeconds.ToString(CultureInfo.InvariantCulture)}
        Restart=always
        RestartSec=2
        OOMPolicy=continue
        SyslogIdentifier={process.Name}
        """);

    private static string Shell(string script, HostProcess process) => UnitText.Command("/bin/sh", "-c", script.TrimEnd(), process.Script, process.Home);
}
