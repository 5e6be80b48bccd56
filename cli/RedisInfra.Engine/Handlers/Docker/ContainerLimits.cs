using System.Text.Json.Nodes;

namespace RedisInfra.Engine.Handlers.Docker;

/// <summary>What <c>docker update</c> changes in a container that runs, so that it can be changed behind the state's back.</summary>
internal static class ContainerLimits
{
    private const long Mebibyte = 1024 * 1024;

    /// <param name="inputs">As it was asked for; what isn't named is nobody's business.</param>
    /// <param name="found">Its <c>HostConfig</c>.</param>
    /// <returns>What differs; null where nothing does.</returns>
    public static string? Difference(JsonObject inputs, JsonNode found)
    {
        var differences = new[] { ("memory", "Memory"), ("memorySwap", "MemorySwap") }
            .Select(limit => (Name: limit.Item1, Planned: (long?)inputs[limit.Item1] * Mebibyte, Found: (long?)found[limit.Item2]))
            // Not positive where the engine's kernel has no such limit, whatever was asked for.
            .Where(limit => limit.Planned is not null && limit.Found > 0 && limit.Planned != limit.Found)
            .Select(limit => $"has {limit.Name} {limit.Found / Mebibyte}m, not {limit.Planned / Mebibyte}m")
            .ToList();
        var restart = (string?)found["RestartPolicy"]?["Name"];
        if ((string?)inputs["restart"] is { } planned && !string.Equals(planned, restart, StringComparison.Ordinal))
            differences.Add($"has restart policy {restart}, not {planned}");
        return differences.Count == 0 ? null : string.Join(", ", differences);
    }
}
