using System.Text.Json;

namespace RedisInfra.Stacks;

/// <summary>
/// The settings that are encrypted in the stack file. The embedded engine passes their paths. The Pulumi CLI passes the top-level keys that contain them.
/// </summary>
internal static class EncryptedSettings
{
    /// <summary>The environment variable in which the embedded engine passes the paths, as a JSON array.</summary>
    public const string Variable = "REDISINFRA_SECRET_SETTINGS";

    internal static string[] Read() => JsonSerializer.Deserialize<string[]>(
        Environment.GetEnvironmentVariable(Variable) ?? Environment.GetEnvironmentVariable("PULUMI_CONFIG_SECRET_KEYS") ?? "[]")!;
}
