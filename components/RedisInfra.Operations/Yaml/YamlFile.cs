using System.Text.Json.Nodes;
using RedisInfra.Verification;
using YamlDotNet.Core;

namespace RedisInfra.Operations;

/// <summary>Reads YAML as JSON, with the Pulumi CLI's typing. A quoted scalar is a string, and a plain one may also be a number, a boolean or null.</summary>
internal static class YamlFile
{
    /// <exception cref="CommandException">The file is missing, isn't YAML, or isn't a mapping.</exception>
    public static JsonObject Read(string path) => Parse(ReadText(path), path);

    /// <exception cref="CommandException">The file cannot be read.</exception>
    public static string ReadText(string path)
    {
        try
        {
            return SmallFile.ReadText(path, SmallFile.MaxDocumentBytes);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandException.Usage("file-unreadable", $"{path}: can't be read: {e.Message}");
        }
    }

    /// <param name="path">The file's path, for messages.</param>
    /// <exception cref="CommandException">The text is not YAML, or is not a mapping.</exception>
    public static JsonObject Parse(string text, string path, YamlRules rules = YamlRules.Settings) => Mapping(Load(text, path, rules), path);

    /// <exception cref="CommandException">The document is not a mapping.</exception>
    public static JsonObject Mapping(YamlTree document, string path) => document.Root switch
    {
        null => [],
        JsonObject mapping => mapping,
        _ => throw CommandException.Usage("wrong-type", $"{path}:1: a mapping of keys to values is expected here"),
    };

    /// <inheritdoc cref="Parse"/>
    public static YamlTree Load(string text, string path, YamlRules rules)
    {
        try
        {
            return new(text, rules);
        }
        catch (YamlException e)
        {
            throw CommandException.Usage("invalid-yaml", $"{path}:{e.Start.Line}:{e.Start.Column}: not valid YAML: {e.Message.TrimEnd('.')}");
        }
    }

    /// <summary>Returns a key's string value, or null if the key is missing. Any other type is an error.</summary>
    public static string? Text(JsonObject yaml, string key, string path) => yaml[key] switch
    {
        null => null,
        JsonValue value when value.TryGetValue<string>(out var text) => text,
        _ => throw CommandException.Usage("wrong-type", $"{path}: {key}: must be a string"),
    };
}
