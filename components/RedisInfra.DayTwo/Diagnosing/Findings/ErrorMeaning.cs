namespace RedisInfra.DayTwo;

/// <summary>What an error reply means to an application.</summary>
internal sealed record ErrorMeaning(string Advice, Symptom Symptom = Symptom.None)
{
    /// <summary>Whether every restart or change of role causes some.</summary>
    public bool ComesWithDisturbance { get; init; }

    /// <summary>Whether working clients get some too, so that only a large share of the commands is a sign.</summary>
    public bool IsRoutine { get; init; }

    /// <summary>Whether the command ran and failed, instead of being refused.</summary>
    public bool IsOfExecution { get; init; }

    /// <summary>Returns null for an error that <c>ACL LOG</c> describes better, or that is an ordinary answer.</summary>
    public static ErrorMeaning? Of(string word) => word switch
    {
        "NOPERM" or "WRONGPASS" or "BUSYGROUP" or "BUSYKEY" or "NOPROTO" or "NOTBUSY" or "UNKILLABLE" or "NOMASTERLINK"
            or "UNBLOCKED" or "ASK" => null,
        "OOM" => new("The node was full. Find what grew, or raise memory.limit", Symptom.FullMemory),
        "MISCONF" => new("The node could not save its data. Free disk space, or fix the error in its log", Symptom.FailedSave),
        "BUSY" => new("A script ran for seconds. Do its work in small steps", Symptom.Blocked),
        "CROSSSLOT" => new("A client uses keys of several slots in one command. Send one command for each slot, or give related keys one hash tag"),
        "NOAUTH" => OfDisturbance("A client sends no password. Give it the deployment's outputs", Symptom.None),
        "READONLY" => OfDisturbance("A client writes to a replica. Connect it in a way that follows the primary", Symptom.None),
        "NOREPLICAS" => OfDisturbance("The primary lacked replicas. Start them, or repair their links", Symptom.Unlinked),
        "MASTERDOWN" => OfDisturbance("The replica had no link to its primary. Its log says why", Symptom.Unlinked),
        "CLUSTERDOWN" => OfDisturbance("A slot had no primary, or the node was cut off. Its log says why", Symptom.Unlinked),
        "LOADING" => OfDisturbance("The node was loading its data. Make clients retry", Symptom.Unlinked) with { IsRoutine = true },
        "EXECABORT" => OfDisturbance("A command in a transaction was refused. The client's log has its error", Symptom.None),
        "MOVED" => OfDisturbance("A client asks the wrong node. Use a cluster client that refreshes its slots", Symptom.None) with { IsRoutine = true },
        "TRYAGAIN" => new("A slot is moving between shards. Make clients retry, and finish the update") { IsRoutine = true },
        "WRONGTYPE" => OfExecution("Two parts of an application use one key name for different types. Give each its own prefix"),
        "NOGROUP" => OfExecution("A stream or its consumer group is gone. Find what deleted, expired or evicted it, and create the group again"),
        "NOSCRIPT" => OfExecution("A restart, a failover or SCRIPT FLUSH empties the script cache. Make the client load its script again") with { IsRoutine = true },
        _ => OfExecution("The command is unknown, its arguments are wrong, or a script fails. The client's log has the message") with { IsRoutine = true },
    };

    private static ErrorMeaning OfDisturbance(string advice, Symptom symptom) => new(advice, symptom) { ComesWithDisturbance = true };

    private static ErrorMeaning OfExecution(string advice) => new(advice) { IsOfExecution = true };
}
