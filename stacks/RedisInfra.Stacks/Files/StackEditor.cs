using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks;

/// <summary>Edits single settings of a stack file. It refuses an edit that would add a validation error.</summary>
/// <param name="read">Reads and validates the configuration, as <see cref="StackConfig.Read"/> does.</param>
internal sealed class StackEditor(
    ProjectFile project, string stack, Func<IReadOnlyDictionary<string, string>, string, string, StackConfig> read, Decryptor decrypt, Encryptor encrypt)
{
    private readonly string _path = File.Exists(project.StackFile(stack)) ? project.StackFile(stack) : throw StackFile.Missing(project, stack);

    public string FileName => Path.GetFileName(_path);

    /// <summary>Writes settings into a stack file without validating them. Each path is relative to <c>redisinfra:</c>.</summary>
    /// <exception cref="CommandException">A setting cannot be edited automatically. The file is unchanged.</exception>
    public static void SetAll(ProjectFile project, string stack, IEnumerable<SettingEdit> settings)
    {
        var path = project.StackFile(stack);
        Rewrite(path, text =>
        {
            var section = StackFile.Section(YamlFile.Parse(text, path), path);
            foreach (var (names, value) in settings)
            {
                try
                {
                    var key = KeyAsWritten(project, section, StackConfig.KeyPrefix + names[0])
                        ?? throw new FormatException($"{names[0]} is set in another file");
                    string[] keys = ["config", key, .. names[1..]];
                    text = YamlEdit.Set(KindShorthand.ExpandAbove(text, keys), keys, value);
                }
                catch (FormatException e)
                {
                    throw CommandException.Usage("edit-by-hand", $"{path}: {string.Join('.', names)}: cannot be edited automatically, because {e.Message}: write `{names[^1]}: {value}` by hand, then run up");
                }
            }

            return text;
        });
    }

    /// <exception cref="SettingsException">The value would make the stack invalid.</exception>
    public void Set(ConfigKey key, string value)
    {
        var parsed = YamlFlow.Parse(value);
        if (key.Setting is { } setting && SecretSettings.Within(setting, parsed, key.ToString()).FirstOrDefault() is { } secret)
            throw CommandException.Usage("needs-secret-option", $"{secret}: is a secret: set it separately, with --secret and no value. The value is prompted for, or read from standard input");
        var written = key.Setting?.Type == SettingType.Text ? YamlFlow.Text(value) : YamlFlow.Typed(value);

        // A kind alone keeps the settings beside it, and a single item replaces the whole list.
        if (parsed is JsonValue && key.Setting?.Type == SettingType.Kinds)
            key = key with { Path = key.Path.Add(KindShorthand.Kind) };
        var isSingleItem = parsed is JsonValue && key.Setting is { OrOne: true } && !value.Contains(',', StringComparison.Ordinal);
        Rewrite(_path, text => Checked(text, Edited(text, key, isSingleItem && Find(text, key) is JsonArray ? $"[{written}]" : written)));
    }

    /// <exception cref="SettingsException">The value would make the stack invalid.</exception>
    public void SetSecret(ConfigKey key, string value)
    {
        if (value.Length == 0)
            throw CommandException.Usage("missing-value", $"{key}: no value was given");
        if (key.Setting is { Type: not SettingType.Text })
            throw CommandException.Usage("wrong-type", $"{key}: is not a string setting: only strings can be encrypted");
        Rewrite(_path, text =>
        {
            Checked(text, Edited(text, key, YamlFlow.Json(value)));

            var secrets = new SecureValues(_path, YamlFile.Parse(text, _path), decrypt);
            secrets.RequirePassphraseProvider("pulumi config set --secret");
            var (ciphertext, salt) = encrypt(_path, secrets.Salt, value);
            var edited = Edited(text, key, $"{{ secure: {YamlFlow.Json(ciphertext)} }}");
            return secrets.Salt is null ? YamlEdit.Set(edited, ["encryptionsalt"], salt) : edited;
        });
    }

    /// <exception cref="SettingsException">The stack would be invalid without the setting.</exception>
    public void Remove(ConfigKey key) => Rewrite(_path, text => Checked(text, Edit(text, key, (expanded, path) => YamlEdit.Remove(expanded, path))));

    /// <summary>Returns the setting's value in the file, with secrets decrypted or shown as <c>[secret]</c>.</summary>
    /// <exception cref="CommandException">The file does not set it.</exception>
    public string Get(ConfigKey key, bool showSecrets)
    {
        var file = YamlFile.ReadText(_path);
        var secrets = new SecureValues(_path, YamlFile.Parse(file, _path), showSecrets ? decrypt : null, placeholder: "[secret]");
        var value = secrets.Open(key.ToString(), Find(file, key));
        if (!showSecrets && key.Setting is not null)
            value = SecretSettings.Masked(key.Setting, value);
        if (value is null)
        {
            var defaultNote = key.Setting?.Default is { } defaultValue ? $"; its default is {defaultValue}" : "";
            throw CommandException.Failed("not-set", $"{key}: is not set in {FileName}{defaultNote}");
        }

        return value is JsonValue scalar && scalar.TryGetValue<string>(out var text) ? text : YamlFlow.Json(value);
    }

    private JsonNode? Find(string text, ConfigKey key)
    {
        var path = PathOf(text, key);
        JsonNode? parent = YamlFile.Parse(text, _path);
        foreach (var name in path[..^1])
            parent = KindShorthand.Expand(name, (parent as JsonObject)?[name]);
        return (parent as JsonObject)?[path[^1]];
    }

    private string Edited(string text, ConfigKey key, string value) => Edit(text, key, (expanded, path) => YamlEdit.Set(expanded, path, value));

    private string Edit(string text, ConfigKey key, Func<string, string[], string> edit)
    {
        try
        {
            var path = PathOf(text, key);
            return edit(KindShorthand.ExpandAbove(text, path), path);
        }
        catch (FormatException e)
        {
            throw CommandException.Usage($"{_path}: {key}: cannot be edited automatically: {e.Message}");
        }
    }

    /// <summary>Returns the YAML path from the document's root. The configuration key is spelled as in the file, with or without its namespace.</summary>
    private string[] PathOf(string text, ConfigKey key)
    {
        var written = KeyAsWritten(project, YamlFile.Parse(text, _path)["config"] as JsonObject ?? [], key.Path[0]);
        return ["config", written ?? key.Path[0], .. key.Path[1..]];
    }

    private static string? KeyAsWritten(ProjectFile project, JsonObject section, string fullKey) =>
        section.Select(entry => entry.Key).FirstOrDefault(name => ConfigOverride.Namespaced(name, project.Name) == fullKey);

    /// <summary>
    /// Reads, edits and replaces the file under its lock, so that no concurrent edit is lost. The replacement is atomic, because the file holds the salt that
    /// its secrets cannot be decrypted without.
    /// </summary>
    private static void Rewrite(string path, Func<string, string> edit)
    {
        var file = File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
        using var held = StackFileLock.Take(file);
        PrivateFile.ReplaceKeepingAccess(file, Encoding.UTF8.GetBytes(edit(YamlFile.ReadText(path))));
    }

    /// <summary>Returns the edited text. Refuses only errors that the edit adds, so that a file with several errors can be fixed one setting at a time.</summary>
    private string Checked(string text, string edited)
    {
        var before = Errors(text).Select(e => e.ToString()).ToHashSet(StringComparer.Ordinal);
        var errors = Errors(edited).Where(e => !before.Contains(e.ToString())).ToList();
        return errors.Count > 0 ? throw new SettingsException(errors) : edited;
    }

    private ImmutableArray<SettingError> Errors(string text)
    {
        try
        {
            var file = StackFile.Of(project, _path, YamlFile.Parse(text, _path), [], decrypt: null);
            read(file.Values, project.Directory, stack);
            return [];
        }
        catch (SettingsException e)
        {
            return [.. e.Errors];
        }
    }
}
