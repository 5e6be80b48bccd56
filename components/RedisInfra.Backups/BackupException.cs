namespace RedisInfra.Backups;

/// <summary>A backup could not be taken, stored, read or restored. The message is meant for the user.</summary>
public sealed class BackupException(string message, Exception? inner = null) : Exception(message, inner);
