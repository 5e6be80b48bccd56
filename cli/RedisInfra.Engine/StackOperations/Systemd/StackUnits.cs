using RedisInfra.Stacks;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>The systemd units that run a stack unattended on this machine, and the target that starts them all.</summary>
internal sealed class StackUnits
{
    private readonly UnitContext _context;
    private readonly List<SystemdUnit> _units = [];
    private readonly List<string> _wanted = [];
    private readonly bool _hasPassphrase;
    private bool _runsCli;

    /// <exception cref="CommandException">The stack needs units, and this machine does not run Linux.</exception>
    public StackUnits(StackSession session)
    {
        var (file, config) = session.ReadSettings();
        StackConfig.ThrowIfAny(config.Breaches);
        _context = new(session);
        _hasPassphrase = file.EncryptionSalt is not null;
        CoversStack = config.Cluster.Aks is null && config.Deployments.All(deployment => deployment.Platform.UsesSystemd);
        foreach (var deployment in config.Deployments.Where(deployment => deployment.Platform.UsesSystemd))
            Add(deployment);
        if (new StackPrometheus(config.Deployments).Process is { } prometheus)
            Start(new ProcessUnits(_context).Of([prometheus]));

        if (_units.Count > 0 && !OperatingSystem.IsLinux())
        {
            throw CommandException.Usage(
                "units-need-linux", $"stack '{session.Stack}' needs systemd units, which name this machine's paths. Render it on the Linux host that will run them");
        }
    }

    /// <summary>Whether the stack has nothing else to render.</summary>
    public bool CoversStack { get; }

    public IEnumerable<SystemdUnit> Units => _units.Count == 0 ? [] : [Target, .. _units];

    private SystemdUnit Target => new(_context.Target, $"""
        [Unit]
        Description=Redis of {_context.Title}
        {string.Join('\n', _wanted.Select(name => $"Wants={name}"))}

        [Install]
        WantedBy=multi-user.target
        """);

    /// <summary>Returns what the user must do with the units in an output directory.</summary>
    public IEnumerable<string> NotesFor(string directory)
    {
        if (_units.Count == 0)
            yield break;
        var files = $"{ShellWord.Of(Path.Combine(directory, SystemdUnit.Folder))}/*";
        yield return $"to install the units, run as root: cp {files} /etc/systemd/system && systemctl daemon-reload && systemctl enable --now {_context.Target}";
        if (_runsCli && _hasPassphrase && !_context.HasPassphraseFile)
            yield return $"the backups need the stack's passphrase, and a unit holds no secret. Set {UnitContext.PassphraseFile}, and render again";
    }

    private void Add(DeploymentConfig deployment)
    {
        var processes = new ProcessUnits(_context).Of(deployment.Platform.ProcessesOf(deployment.Plan));
        Start(processes);

        var backup = deployment.Settings.Backup;
        var backups = new BackupUnits(_context, deployment.Name, processes);
        if (backup.Schedule is { } schedule)
        {
            Start([backups.Timer(schedule)]);
            _units.Add(backups.Backup());
        }

        if (backup.Continuous)
            Start([backups.Archive()]);
        _runsCli |= backup.Schedule is not null || backup.Continuous;
    }

    private void Start(List<SystemdUnit> units)
    {
        _units.AddRange(units);
        _wanted.AddRange(units.Select(unit => unit.Name));
    }
}
