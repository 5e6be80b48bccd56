namespace RedisInfra.Backups;

/// <summary>Some changes at the source are unknown, so all keys must be copied again.</summary>
internal sealed class HistoryLostException(string message, Exception? inner = null) : IOException(message, inner)
{
    public static HistoryLostException NotCommands(Exception? inner = null) =>
        new("the replication stream has something other than commands", inner);
}
