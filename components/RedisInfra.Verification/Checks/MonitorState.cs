namespace RedisInfra.Verification;

/// <summary>The state of the monitor loop beside a server, as the server's connections show it.</summary>
internal enum MonitorState
{
    Armed,

    /// <summary>The loop runs, but cannot read the server's <c>INFO</c>.</summary>
    Unreadable,

    /// <summary>The loop runs, but nothing would restart it.</summary>
    Unsupervised,

    /// <summary>The loop has exited or is stuck.</summary>
    Stopped,

    /// <summary>The loop is from an earlier release.</summary>
    Outdated,

    /// <summary>The server shows no trace of a loop.</summary>
    Absent,

    /// <summary>The server is loading its data, so its loop may not have started.</summary>
    Loading,

    /// <summary>The server could not be queried.</summary>
    Unknown,
}
