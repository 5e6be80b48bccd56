namespace RedisInfra.Operations;

/// <summary>The folder of a project that holds its locks and the embedded engine's state.</summary>
internal static class StateFolder
{
    public const string Name = ".redisinfra";
}
