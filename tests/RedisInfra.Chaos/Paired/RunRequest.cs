namespace RedisInfra.Chaos.Paired;

/// <summary>Asks a child process to run one side of a seed.</summary>
internal sealed record RunRequest(int Seed, Series Series, bool HasScripts, string LogDirectory)
{
    /// <summary>The environment variable that holds the request as JSON, and makes the program such a child.</summary>
    public const string Variable = "REDISINFRA_CHAOS_RUN";

    /// <summary>Whether plain Redis gets its own switchover command before an orderly stop.</summary>
    public bool SwitchesOver { get; init; }

    public string OutcomeFile => Path.Combine(LogDirectory, "outcome.json");
}
