using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>A stack's configuration as the Pulumi CLI passes it to a program. Every value is a string, and structured values are JSON.</summary>
internal sealed record StackFile
{
    /// <summary>Stands for a secret that need not be decrypted. It is long enough for a password.</summary>
    public const string AnySecret = "a-secret-that-is-not-opened";

    private const string ValuesVariable = "PULUMI_CONFIG";
    private const string SecretKeysVariable = "PULUMI_CONFIG_SECRET_KEYS";

    public required ImmutableSortedDictionary<string, string> Values { get; init; }

    /// <summary>The configuration keys whose value is, or contains, a <c>secure:</c> value.</summary>
    public required ImmutableSortedSet<string> SecretKeys { get; init; }

    /// <summary>The path of each <c>secure:</c> value.</summary>
    public required ImmutableSortedSet<string> SecretPaths { get; init; }

    /// <summary>The values as one JSON object, which is the format of <c>PULUMI_CONFIG</c>.</summary>
    public string ValuesJson => new JsonObject(Values.Select(v => KeyValuePair.Create(v.Key, (JsonNode?)JsonValue.Create(v.Value)))).ToJsonString();

    /// <summary>Null in a stack without a passphrase.</summary>
    public string? EncryptionSalt { get; init; }

    /// <exception cref="CommandException">The file is missing or broken, or a secure value can't be opened.</exception>
    /// <exception cref="SettingsException">A setting is outside <c>config:</c>.</exception>
    public static StackFile Read(ProjectFile project, string stack, IEnumerable<ConfigOverride> overrides, Decryptor? decrypt)
    {
        var path = project.StackFile(stack);
        return Of(project, path, File.Exists(path) ? ReadYaml(project, path) : throw Missing(project, stack), overrides, decrypt);
    }

    /// <summary>Parses a stack file, and checks its layout and that of the project file.</summary>
    /// <exception cref="CommandException">The file is missing or is not YAML.</exception>
    /// <exception cref="SettingsException">A setting is outside <c>config:</c>.</exception>
    public static JsonObject ReadYaml(ProjectFile project, string path)
    {
        var document = SettingsDocument.Read(path);
        StackFileLayout.Check(project, document);
        return document.Yaml;
    }

    /// <param name="path">The file's path, for messages.</param>
    /// <param name="yaml">The file's parsed contents.</param>
    /// <param name="decrypt">Null to replace every <c>secure:</c> value with <see cref="AnySecret"/>.</param>
    public static StackFile Of(ProjectFile project, string path, JsonObject yaml, IEnumerable<ConfigOverride> overrides, Decryptor? decrypt)
    {
        if (yaml["environment"] is not null)
            throw CommandException.Usage("unsupported-esc", $"{path}: environment: redisinfra cannot read Pulumi ESC environments: use pulumi up");

        var secrets = new SecureValues(path, yaml, decrypt);
        var settings = Merge(project, Section(yaml, path), overrides, secrets.Open);
        return new()
        {
            Values = settings.Where(s => s.Value is not null).ToImmutableSortedDictionary(
                s => s.Key, s => Text(s.Value!), StringComparer.Ordinal),
            SecretKeys = secrets.Keys.ToImmutableSortedSet(StringComparer.Ordinal),
            SecretPaths = secrets.Paths.ToImmutableSortedSet(StringComparer.Ordinal),
            EncryptionSalt = secrets.Salt,
        };
    }

    /// <summary>Combines a stack's <c>config:</c> section with the project's defaults and the overrides. The result's keys have their namespace.</summary>
    /// <param name="copy">Copies the value of a key of the section.</param>
    public static JsonObject Merge(ProjectFile project, JsonObject section, IEnumerable<ConfigOverride> overrides, Func<string, JsonNode?, JsonNode?> copy)
    {
        var settings = new JsonObject();
        foreach (var (written, value) in section)
        {
            var key = ConfigOverride.Namespaced(written, project.Name);
            settings[key] = copy(key, value);
        }

        foreach (var (key, value) in project.Defaults)
            settings.TryAdd(key, value);
        foreach (var configOverride in overrides)
            configOverride.Apply(settings, project.Name);
        return settings;
    }

    /// <summary>Returns the names of the stacks that have a stack file.</summary>
    public static IEnumerable<string> NamesIn(ProjectFile project)
    {
        var directory = Path.GetDirectoryName(project.StackFile("any"))!;
        var files = Directory.Exists(directory) ? Directory.EnumerateFiles(directory, "Pulumi.*.yaml") : [];
        return files.Select(path => Path.GetFileNameWithoutExtension(path)["Pulumi.".Length..]);
    }

    /// <summary>Returns the error for an unknown stack, which suggests similar names.</summary>
    public static CommandException Missing(ProjectFile project, string stack)
    {
        var names = NamesIn(project).ToList();
        var hint = names.Count == 0 ? "`redisinfra init` creates one" : NameSuggestions.Message("stack", stack, names);
        return CommandException.Usage("unknown-stack", $"{project.StackFile(stack)}: there is no such stack file: {hint}");
    }

    /// <summary>Passes the configuration to Pulumi programs in this process through environment variables. The engine hides the values from its child processes.</summary>
    public void Export()
    {
        Environment.SetEnvironmentVariable(ValuesVariable, ValuesJson);
        Environment.SetEnvironmentVariable(SecretKeysVariable, JsonList(SecretKeys));
        Environment.SetEnvironmentVariable(EncryptedSettings.Variable, JsonList(SecretPaths));
    }

    /// <summary>Runs an operation that may <see cref="Export"/> a configuration. Afterwards the variables are as before, so that no later child process inherits a secret.</summary>
    public static async Task<T> RestoringEnvironmentAsync<T>(Func<Task<T>> operation)
    {
        string[] names = [ValuesVariable, SecretKeysVariable, EncryptedSettings.Variable];
        var values = names.Select(Environment.GetEnvironmentVariable).ToList();
        try
        {
            return await operation();
        }
        finally
        {
            foreach (var (name, value) in names.Zip(values))
                Environment.SetEnvironmentVariable(name, value);
        }
    }

    private static string JsonList(IEnumerable<string> texts) => new JsonArray([.. texts.Select(text => JsonValue.Create(text))]).ToJsonString();

    /// <summary>Formats a value as the Pulumi CLI passes it to a program: a string unchanged, and anything else as JSON.</summary>
    public static string Text(JsonNode value) =>
        value is JsonValue scalar && scalar.TryGetValue<string>(out var text) ? text : value.ToJsonString();

    /// <summary>Returns the <c>config:</c> section.</summary>
    public static JsonObject Section(JsonObject yaml, string path) => yaml["config"] switch
    {
        null => [],
        JsonObject section => section,
        _ => throw CommandException.Usage("wrong-type", $"{path}: config: a mapping of keys to values is expected"),
    };
}
