using System.Runtime.Versioning;

namespace RedisInfra.PulumiEngine.Tests;

[UnsupportedOSPlatform("windows")]
internal static class KilledDrill
{
    public const string NoneDisturbed = "\"disturbedNodes\":[]";

    /// <summary>Leaves the deployment <c>cache</c> as a killed crash drill does: the node is down, and the record names it.</summary>
    public static async Task LeaveDown(Checkout checkout, string node)
    {
        var file = checkout.Home("cache", "record.json");
        await File.WriteAllTextAsync(file, (await File.ReadAllTextAsync(file)).Replace(NoneDisturbed, $"\"disturbedNodes\":[\"{node}\"]", StringComparison.Ordinal));
        await LocalCache.Kill(checkout, node);
    }
}
