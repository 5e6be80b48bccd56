using System.Diagnostics.CodeAnalysis;
using RedisInfra.WarmStart;

/// <summary>The runtime calls this before the program's entry point, in a process that warm.sh has started.</summary>
[SuppressMessage("Design", "MA0047", Justification = "The runtime looks for this type outside every namespace.")]
internal static class StartupHook
{
    public static void Initialize() => Environment.Exit(new Host(Environment.GetEnvironmentVariable("REDISINFRA_WARM_HOST")!).Serve());
}
