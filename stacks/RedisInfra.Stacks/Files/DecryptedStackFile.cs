using System.Text.Json.Nodes;

namespace RedisInfra.Stacks;

/// <summary>Builds a <see cref="StackFile"/> from the configuration that the Pulumi CLI decrypted.</summary>
internal static class DecryptedStackFile
{
    /// <param name="config">The result of <c>PulumiClient.ConfigAsync</c>.</param>
    public static StackFile Of(
        ProjectFile project, string stack, IReadOnlyCollection<(string Key, JsonNode? Value, bool IsSecret)> config, IEnumerable<ConfigOverride> overrides, Decryptor decrypt)
    {
        var path = project.StackFile(stack);
        var yaml = YamlFile.Read(path);
        var usesEsc = yaml.Remove("environment");
        var written = StackFile.Of(project, path, yaml, [], decrypt: null);
        var decrypted = new JsonObject { ["config"] = new JsonObject(config.Select(entry => KeyValuePair.Create(entry.Key, entry.Value))) };
        var secretKeys = config.Where(entry => entry.IsSecret).Select(entry => entry.Key).ToList();
        return StackFile.Of(project, path, decrypted, overrides, decrypt) with
        {
            SecretKeys = written.SecretKeys.Union(secretKeys),
            // The file does not show which nested values of an ESC environment are secret, so treat everything under a secret key as secret.
            SecretPaths = usesEsc ? written.SecretPaths.Union(secretKeys) : written.SecretPaths,
        };
    }
}
