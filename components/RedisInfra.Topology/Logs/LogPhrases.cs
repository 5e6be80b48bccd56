using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>
/// The phrases by which a node's log shows an event. C# names a row, and <c>diagnose.sh</c>, which runs where there is no
/// .NET, names it as <c>@Row@</c>. Valkey writes "primary" where Redis writes "master".
/// </summary>
internal static partial class LogPhrases
{
    // Start and end of a server
    public static readonly LogPhrase ServerStarting = new(" is starting oO0OoO0OoO0Oo");
    public static readonly LogPhrase FilesLoaded = new("DB loaded from", "Node configuration loaded");
    public static readonly LogPhrase ServerReady = new("Ready to accept connections");
    public static readonly LogPhrase SentinelReady = new("Sentinel ID is");
    public static readonly LogPhrase CleanExit = new("is now ready to exit");
    public static readonly LogPhrase PortInUse = new("Address already in use", "Address in use");
    public static readonly LogPhrase UnknownRdbVersion = new("Can't handle RDB format version");
    public static readonly LogPhrase SecretDirective = new("masterauth", "auth-pass", "sentinel-pass");
    public static readonly LogPhrase BugReport = new("crashed by signal", "ASSERTION FAILED");
    public static readonly LogPhrase OutOfMemory = new("Out Of Memory allocating", "[killed]");
    public static readonly LogPhrase Crash = BugReport.Or(OutOfMemory);

    // The node scripts' own lines
    public static readonly LogPhrase ScriptStartsServer = new(": starting as ");
    public static readonly LogPhrase StartWaits = new(": waiting for ", "Waiting for one");
    public static readonly LogPhrase SyncBackoff = new("[sync-backoff]");

    // Disk
    public static readonly LogPhrase DiskFull = new(
        "No space left on device", "uota exceeded", ": short write", "Short write");
    public static readonly LogPhrase DiskUnwritable = new(
        "Read-only file system", "Permission denied", "Is a directory", "Input/output error", "File too large");
    public static readonly LogPhrase DiskError = DiskFull.Or(DiskUnwritable);
    public static readonly LogPhrase SlowFsync = new("AOF fsync is taking too long");
    public static readonly LogPhrase ForkFailed = new(" fork: ", "terminated by signal 9");
    public static readonly LogPhrase Saved = new(
        "terminated with success", "DB saved on disk", "write error looks solved");

    // Clients
    public static readonly LogPhrase QueryBufferFull = new("reached max query buffer length");
    public static readonly LogPhrase OutputBufferFull = new("overcoming of output buffer limits");
    public static readonly LogPhrase ClientEvicted = new("Evicting client");
    public static readonly LogPhrase AcceptFailed = new("Error accepting a client");
    public static readonly LogPhrase TlsError = new(
        "wrong version number", " alert ", "certificate verify failed", "not return a certificate", "unsupported protocol");
    public static readonly LogPhrase HttpRequest = new("Possible SECURITY ATTACK");
    public static readonly LogPhrase SlowScript = new("Slow script detected");

    // Replication, in a replica's log
    public static readonly LogPhrase ConnectingToPrimary = new("* Connecting to ", "* Reconnecting to ");
    public static readonly LogPhrase PrimaryAddress = new("onnecting to MASTER ", "onnecting to PRIMARY ");
    public static readonly LogPhrase SyncStep = new("REPLICA sync started", "Non blocking connect", "replied to PING");
    public static readonly LogPhrase FullSyncLoading = new("sync: Flushing old data", "sync: Discarding old DB");
    public static readonly LogPhrase FullSyncDone = new("sync: Finished with success");
    public static readonly LogPhrase PartialSyncDone = new("Successful partial resynchronization");
    public static readonly LogPhrase LinkLost = new("Connection with master lost", "Connection with primary lost");
    public static readonly LogPhrase LinkCached = new("Caching the disconnected ");
    public static readonly LogPhrase PrimaryRejectsLogin = new(
        "Unable to AUTH to", "reply to PSYNC...NOAUTH", "reply to PSYNC...NOPERM");
    public static readonly LogPhrase PrimaryTlsFailed = new("socket for SYNC...SSL", "socket for SYNC...certificate");
    public static readonly LogPhrase PrimaryAtMaxClients = new("reply to PING from...max number of clients");
    public static readonly LogPhrase PrimaryUnreachable = new(
        "socket for SYNC", "Timeout connecting to the", "Failed to read response from the server");
    public static readonly LogPhrase ConnectionRefused = new("Connection refused");

    // Replication, in a primary's log
    public static readonly LogPhrase SyncRequested = new("Replica ... asks for synchronization");
    public static readonly LogPhrase ReplicaSynced = new("Synchronization with replica...succeeded");
    public static readonly LogPhrase ReplicaLost = new("Connection with replica...lost");
    public static readonly LogPhrase ReplicaBufferFull = new(" flags=S...output buffer limits");

    // Changes of role
    public static readonly LogPhrase ModeEnabled = new(" MODE enabled");
    public static readonly LogPhrase TurningIntoReplica = new("Before turning into a replica");
    public static readonly LogPhrase SwitchoverRequested = new(
        "Failover request received", "Manual failover user request");
    public static readonly LogPhrase SwitchoverAborted = new("FAILOVER to ... aborted: ");
    public static readonly LogPhrase ElectionScheduled = new("Start of election delayed");
    public static readonly LogPhrase ElectionWon = new("Failover election won");
    public static readonly LogPhrase Takeover = new("Taking over the ");

    // Sentinels
    public static readonly LogPhrase PrimarySuspected = new("+sdown master");
    public static readonly LogPhrase PrimaryDown = new("+odown ");
    public static readonly LogPhrase FailoverRequested = new("Executing user requested FAILOVER");
    public static readonly LogPhrase NoFailoverCandidate = new("-failover-abort-no-good");
    public static readonly LogPhrase Tilt = new("+tilt");

    /// <summary>Shows that the disk takes writes again. A start does not, because a server can start on a full volume.</summary>
    public static readonly LogPhrase DiskRecovered = Saved.Or(FullSyncDone);

    [GeneratedRegex(@"@(?<row>\w+)@", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Placeholder { get; }

    /// <summary>Replaces each <c>@Row@</c> in a script with the row's <see cref="LogPhrase.ShellPatterns"/>.</summary>
    public static string FillIn(string script) =>
        Placeholder.Replace(script, match => Named(match.Groups["row"].Value).ShellPatterns);

    private static LogPhrase Named(string row) =>
        typeof(LogPhrases).GetField(row)?.GetValue(null) as LogPhrase
        ?? throw new InvalidOperationException($"{nameof(LogPhrases)} has no row {row}");
}
