using System.Text.Json.Nodes;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>The context of one operation on one stack: its project, its configuration, and where its messages go.</summary>
internal abstract class StackSession(StackServices services, ProjectFile project, string stack, IReadOnlyList<ConfigOverride> overrides) : IStackContext
{
    public virtual StackServices Services => services;

    public ProjectFile Project => project;

    public string Stack => stack;

    public string StateDirectory => project.StateDirectory;

    public TimeProvider Time => services.Time;

    /// <summary>The settings given with <c>-c</c>.</summary>
    public IReadOnlyList<ConfigOverride> Overrides => overrides;

    /// <summary>The Pulumi CLI, or null if it is not installed.</summary>
    public PulumiClient? Pulumi => PulumiClient.Find(Services.Environment("PATH"), Project.Directory);

    /// <summary>Receives results.</summary>
    public abstract TextWriter Output { get; }

    /// <summary>Receives notes, warnings and errors.</summary>
    public abstract TextWriter ErrorOutput { get; }

    /// <summary>Whether the Pulumi CLI may use this process's terminal itself.</summary>
    public virtual bool HasTerminal => false;

    protected abstract Decryptor Decrypt { get; }

    /// <param name="json">Whether <see cref="Output"/> is reserved for JSON.</param>
    public abstract IProgressView CreateView(bool json);

    public virtual void Error(string message) => ErrorOutput.WriteLine($"error: {message}");

    public void Warn(string message) => ErrorOutput.WriteLine($"warning: {message}");

    public void Note(string message) => ErrorOutput.WriteLine($"note: {message}");

    public void PrintAdvice(IEnumerable<SettingAdvice> advice)
    {
        foreach (var each in advice)
            ErrorOutput.WriteLine($"{(each.IsWarning ? "warning" : "note")}: {each}");
    }

    /// <exception cref="SettingsException">There are errors.</exception>
    public static void ThrowIfAny(IEnumerable<SettingError> found)
    {
        var errors = found.ToList();
        if (errors.Count > 0)
            throw new SettingsException(errors);
    }

    /// <summary>Returns the named deployment, with an Entra token if it needs one.</summary>
    /// <exception cref="CommandException">There is no deployment of that name, or its platform does not support the operation.</exception>
    public Task<RunningDeployment> ChooseForAsync(DayTwoOperation operation, DeployedStack deployed, string name, CancellationToken stop)
    {
        var chosen = deployed.Choose(name)[0];
        PlatformSupport.Require(operation, chosen);
        return Services.Verification.SignInAsync(chosen, stop);
    }

    /// <summary>Reads the stack file of a deployed stack. Returns null if it is missing or has no deployments, as with a program that creates the components itself.</summary>
    public StackConfig? ReadSettingsOf(DeployedStack deployed) =>
        deployed.Source == StackSource.Embedded || EngineChoice.ConfiguresDeployments(this) ? ReadSettings().Config : null;

    /// <summary>Reads and checks the configuration. The Pulumi CLI reads a stack file that uses ESC or another secrets provider than a passphrase.</summary>
    public (StackFile File, StackConfig Config) ReadConfiguration()
    {
        var file = ReadDecrypted();
        return (file, ConfigurationOf(file));
    }

    /// <summary>Reads the configuration for a command that deploys nothing and needs no secrets. Those that cannot be decrypted here become placeholders.</summary>
    public (StackFile File, StackConfig Config) ReadSettings()
    {
        (StackFile, StackConfig) WithSettings(StackFile file) => (file, Services.Definition.ReadDeployed(file.Values, Project.Directory, Stack));

        try
        {
            return WithSettings(ReadDecrypted());
        }
        catch (CommandException undecrypted) when (File.Exists(Project.StackFile(Stack)))
        {
            try
            {
                return WithSettings(ReadWithoutSecrets(YamlFile.Read(Project.StackFile(Stack))));
            }
            catch (Exception e) when (e is CommandException or SettingsException)
            {
                throw undecrypted; // the placeholder is not a valid value for one of the encrypted settings
            }
        }
    }

    /// <summary>Reads a parsed stack file with a placeholder for each secret, so it needs no passphrase.</summary>
    public StackFile ReadWithoutSecrets(JsonObject yaml) => StackFile.Of(Project, Project.StackFile(Stack), yaml, Overrides, decrypt: null);

    protected StackFile ReadFile() => StackFile.Read(Project, Stack, Overrides, Decrypt);

    protected StackConfig ConfigurationOf(StackFile file) => Services.Definition.Read(file.Values, Project.Directory, Stack);

    private StackFile ReadDecrypted()
    {
        try
        {
            return ReadFile();
        }
        catch (CommandException e) when (e.Code is "unsupported-secrets-provider" or "unsupported-esc")
        {
            var pulumi = Pulumi ?? throw CommandException.Usage($"{e.Message}{Environment.NewLine}Pulumi can read this stack file, but {MissingPulumi.Text} [{MissingPulumi.Code}]");
            var decrypted = pulumi.ConfigAsync(Stack, CancellationToken.None).GetAwaiter().GetResult();
            return DecryptedStackFile.Of(Project, Stack, decrypted, Overrides, Decrypt);
        }
    }
}
