namespace RedisInfra.Operations;

internal static class CommandName
{
    /// <summary>Writes a server's name for a command, such as <c>config|get</c>, as it is typed.</summary>
    public static string Of(string name) => name.Replace('|', ' ').ToUpperInvariant();
}
