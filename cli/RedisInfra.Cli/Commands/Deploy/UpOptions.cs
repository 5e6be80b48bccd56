using System.Collections.Immutable;
using RedisInfra.Cli.Changes;
using RedisInfra.Engine;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Commands;

/// <summary>The parsed options of <c>up</c>.</summary>
internal sealed record UpOptions : EmbeddedUpdateOptions
{
    public bool Yes { get; init; }

    public bool Json { get; init; }

    public bool ShowResources { get; init; }

    /// <summary>The saved plan from <c>--plan</c>, or null if any plan may be applied.</summary>
    public PlanFile? SavedPlan { get; init; }

    public ImmutableArray<ReportFile<VerificationReport>> Reports { get; init; } = [];
}
