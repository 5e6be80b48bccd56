using System.Text.RegularExpressions;

namespace RedisInfra.Operations;

/// <summary>Turns a deployment's evidence into findings.</summary>
internal static partial class FindingRules
{
    // Among findings of one severity, causes come before their symptoms.
    private static readonly Func<FindingContext, IEnumerable<Finding>>[] s_rules =
    [
        ClientFindings.FindLeaks,
        ClientFindings.FindLargeBuffers,
        MemoryFindings.FindHugeKeys,
        MemoryFindings.FindFullNodes,
        EventFindings.Find,
        FindStatusProblems,
        LatencyFindings.FindSlowCommands,
        LoadFindings.FindHotKeys,
        MemoryFindings.FindUnnamedHugeKeys,
        ClientFindings.FindMonitors,
        ClientFindings.FindChurn,
        LoadFindings.FindSaturatedNodes,
        ErrorFindings.Find,
        LatencyFindings.FindStalls,
        LoadFindings.FindSkew,
        MemoryFindings.FindFragmentation,
    ];

    public static IEnumerable<Finding> Apply(FindingContext context) =>
        from rule in s_rules
        from finding in rule(context)
        select finding with { Deployment = context.Evidence.Status.Name };

    private static IEnumerable<Finding> FindStatusProblems(FindingContext context) =>
        from problem in context.Evidence.Status.Problems
        let code = FinalCode().Match(problem)
        select new Finding(
            Severity.Critical,
            code.Success ? code.Groups["code"].Value : "not-as-planned",
            code.Success ? problem[..code.Index] : problem)
        {
            Evidence = ["`redisinfra status` reports this"],
            Next = context.Evidence.Status.Service is null ? context.Logs : $"redisinfra verify --stack {context.Stack}",
        };

    [GeneratedRegex(@" \[(?<code>[a-z0-9-]+)\]\z", RegexOptions.NonBacktracking)]
    private static partial Regex FinalCode();
}
