using System.Reflection;

namespace RedisInfra.Engine;

/// <summary>What the units of a stack share: their names, their user, and how they run the CLI. All of it is taken from the process that renders.</summary>
internal sealed class UnitContext(StackSession session)
{
    public const string PassphraseFile = "PULUMI_CONFIG_PASSPHRASE_FILE";

    /// <summary>The variables that select the CLI's runtime, Docker daemon and passphrase file. None of them holds a secret.</summary>
    private static readonly string[] s_cliVariables = ["DOTNET_ROOT", "DOCKER_HOST", "DOCKER_CONTEXT", PassphraseFile];

    public string Project => session.Project.Directory;

    public string Stack => session.Stack;

    public string Target => $"{Prefix}.target";

    public string Title => UnitText.Plain($"{session.Project.Name}/{Stack}");

    /// <summary>The lines that every service has. The PATH finds the same programs as an update does.</summary>
    public string ServiceLines => string.Join('\n', [$"User={UnitText.Plain(Environment.UserName)}", "NoNewPrivileges=yes", .. Variables("PATH")]);

    /// <summary>The lines of a service that runs the CLI. The final slash keeps a directory's trailing space or backslash.</summary>
    public string CliLines => string.Join('\n', [ServiceLines, $"WorkingDirectory={UnitText.Plain(Project)}/", .. Variables(s_cliVariables)]);

    public bool HasPassphraseFile => Variables(PassphraseFile).Any();

    private string Prefix => UnitText.Name($"redis-{session.Project.Name}-{Stack}");

    public string NameOf(string part, string type) => $"{Prefix}-{UnitText.Name(part)}.{type}";

    /// <summary>Returns the words that run a command of the CLI on a deployment. The project's launcher is preferred, because it follows upgrades.</summary>
    public string[] Cli(string command, string deployment)
    {
        var launcher = Path.Combine(Project, "redisinfra");
        string[] program = File.Exists(launcher) ? ["/bin/sh", launcher] : RunningProgram();
        return [.. program, command, "--stack", Stack, "--deployment", deployment];
    }

    private static string[] RunningProgram() => Path.GetFileName(Environment.ProcessPath) is "dotnet"
        ? [Environment.ProcessPath!, Assembly.GetEntryAssembly()!.Location]
        : [Environment.ProcessPath!];

    private IEnumerable<string> Variables(params IEnumerable<string> names) =>
        from name in names
        let value = session.Services.Environment(name)
        where !string.IsNullOrEmpty(value)
        let resolved = name == PassphraseFile ? session.Services.PathOf(value) : value
        select $"Environment={UnitText.Quoted($"{name}={resolved}")}";
}
