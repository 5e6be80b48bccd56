namespace RedisInfra.DayTwo;

/// <summary>Turns a deployment's evidence into findings. <see cref="FindingRanking"/> decides their order.</summary>
internal static class FindingRules
{
    private static readonly Func<FindingContext, IEnumerable<Finding>>[] s_rules =
    [
        AccessFindings.Find,
        ClientFindings.FindLeaks,
        ClientFindings.FindLargeBuffers,
        ClientFindings.FindMonitors,
        ClientFindings.FindOpenTransactions,
        ClientFindings.FindChurn,
        ClientFindings.FindRefusedConnections,
        ErrorFindings.Find,
        EventFindings.Find,
        ExpiryFindings.FindPast,
        ExpiryFindings.FindComing,
        FlushFindings.Find,
        GatewayFindings.Find,
        KeyLossFindings.FindEvictions,
        LatencyFindings.FindSlowCommands,
        LatencyFindings.FindStalls,
        LoadFindings.FindHotKeys,
        LoadFindings.FindStuckLocks,
        LoadFindings.FindManyPatterns,
        LoadFindings.FindSaturatedNodes,
        LoadFindings.FindSkew,
        LogFindings.Find,
        MemoryFindings.FindHugeKeys,
        MemoryFindings.FindUnnamedHugeKeys,
        MemoryFindings.FindScripts,
        MemoryFindings.FindFullNodes,
        MemoryFindings.FindFragmentation,
        OverheadFindings.Find,
        PollingFindings.Find,
        QueueFindings.Find,
        StatusFindings.Find,
        StatusFindings.FindLostWrites,
    ];

    public static IEnumerable<Finding> Apply(FindingContext context) =>
        from finding in FindingRanking.Combine(s_rules.SelectMany(rule => rule(context)), context.Now)
        select finding with { Deployment = context.Evidence.Status.Name };
}
