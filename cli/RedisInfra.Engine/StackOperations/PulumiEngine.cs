using System.Collections.Immutable;
using RedisInfra.Engine.Core;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Previews, updates and destroys a stack with the Pulumi CLI, and describes the result as the embedded engine would.</summary>
/// <remarks>The session's machine must have the Pulumi CLI. The caller holds the stack's lock for an update or a destroy.</remarks>
internal sealed class PulumiEngine(StackSession session)
{
    private static readonly TimeSpan s_longestLinger = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan s_repeatAfter = TimeSpan.FromSeconds(20);

    /// <summary>Runs <c>pulumi preview</c> and shows its output, on the error output if <paramref name="json"/> is set.</summary>
    /// <exception cref="CommandException">The preview failed.</exception>
    public async Task<(Plan Plan, ImmutableArray<SettingAdvice> Advice)> PlanAsync(bool json, CancellationToken stop) =>
        PlanOf(await RunAsync(Request(["preview"], json), stop), showsErrors: false, stop);

    /// <summary>Runs <c>pulumi preview</c> and shows only its errors.</summary>
    /// <param name="refresh">Whether the providers read the resources first. A preview saves nothing.</param>
    /// <exception cref="CommandException">The preview failed.</exception>
    public async Task<(Plan Plan, ImmutableArray<SettingAdvice> Advice)> PlanQuietlyAsync(IProgressView view, bool refresh, CancellationToken stop)
    {
        var request = Request(refresh ? ["preview", "--refresh"] : ["preview"], json: false) with { Output = TextWriter.Null };
        return PlanOf(await view.WhileAsync("planning with Pulumi", () => RunAsync(request, stop)), showsErrors: true, stop);
    }

    /// <summary>Runs <c>pulumi up</c>. Without <paramref name="yes"/>, Pulumi asks for confirmation on the terminal.</summary>
    /// <param name="skipPreview">Whether the caller has just previewed the stack.</param>
    /// <param name="printJson">Prints the outcome, also of a failed update. If it is given, Pulumi's output goes to the error output.</param>
    public async Task<int> UpAsync(bool yes, bool skipDrills, bool skipPreview, Action<Outcome>? printJson, CancellationToken stop)
    {
        var request = Request(["up", .. Flag("--yes", yes), .. Flag("--skip-preview", skipPreview)], json: printJson is not null);
        if (skipDrills)
            request = request with { Environment = request.Environment.Add(DrillRules.SkipVariable, "true") };
        var result = await RunAsync(request, stop);
        if (AzureFailures.NeedsRefresh(result) && !stop.IsCancellationRequested)
        {
            session.Note("a geo-replication group has members that Pulumi does not know, so the update runs again with --refresh [geo-needs-refresh]");
            result = await RunAsync(request with { Arguments = request.Arguments.Add("--refresh") }, stop);
        }

        printJson?.Invoke(new()
        {
            Done = OperationsOf(result),
            Failures = FailuresOfUpdate(result),
            Interrupted = !result.Succeeded && stop.IsCancellationRequested,
        });
        Check("up", result, stop);
        return ExitCodes.Done;
    }

    /// <summary>Runs <c>pulumi destroy</c>. Without <paramref name="yes"/>, Pulumi asks for confirmation on the terminal.</summary>
    public async Task<int> DestroyAsync(bool yes, CancellationToken stop)
    {
        var request = new PulumiRequest(session.Stack, ["destroy", .. Flag("--yes", yes)]) { Output = OutputOf(json: false) };
        var result = await RunAsync(request, stop);
        if (AzureFailures.IsLingering(result) && !stop.IsCancellationRequested)
        {
            // Pulumi has begun to delete, so the user has confirmed.
            session.Note($"Azure still applies a deleted lock or DNS link, so the destroy is repeated for up to {Duration.Format(s_longestLinger)} [lock-lingers]");
            var again = request with { Arguments = ["destroy", "--yes", "--skip-preview"] };
            result = await Polling.UntilAsync(
                () => RunAsync(again, stop), last => !AzureFailures.IsLingering(last), s_longestLinger, s_repeatAfter, session.Time, stop);
        }

        Check("destroy", result, stop);
        return ExitCodes.Done;
    }

    private static string[] Flag(string name, bool isSet) => isSet ? [name] : [];

    // Overrides go into a copy of the stack file, because Pulumi's own --config would save them in the original.
    private PulumiRequest Request(ImmutableArray<string> arguments, bool json) => new(session.Stack, arguments)
    {
        Output = OutputOf(json),
        StackFile = session.Overrides.Count == 0
            ? null
            : OverriddenStackFile.Text(session.Project, session.Stack, session.Overrides, session.ReadConfiguration().Config),
    };

    /// <summary>Returns the writer for Pulumi's output, or null to let Pulumi use the terminal itself.</summary>
    private TextWriter? OutputOf(bool json)
    {
        if (json)
            return session.ErrorOutput;
        return session.HasTerminal ? null : session.Output;
    }

    private Task<PulumiResult> RunAsync(PulumiRequest request, CancellationToken stop) => session.Pulumi!.RunAsync(request, stop);

    private (Plan, ImmutableArray<SettingAdvice>) PlanOf(PulumiResult result, bool showsErrors, CancellationToken stop)
    {
        if (showsErrors)
        {
            foreach (var error in result.Messages("error"))
                session.Error(error);
        }

        Check("preview", result, stop);
        var advice = result.Diagnostics.Where(d => d.Severity is "info" or "warning")
            .Select(d => new SettingAdvice("pulumi", d.Message, IsWarning: d.Severity == "warning"));
        return (new Plan(OperationsOf(result), []), advice.ToImmutableArray());
    }

    private ImmutableArray<Failure> FailuresOfUpdate(PulumiResult result)
    {
        if (result.Succeeded)
            return [];
        var messages = result.Messages("error").DefaultIfEmpty(FailureOf("up", result).Message);
        return [.. messages.Select(message => new Failure(null, message))];
    }

    private void Check(string command, PulumiResult result, CancellationToken stop)
    {
        if (!result.Succeeded)
        {
            stop.ThrowIfCancellationRequested();
            throw FailureOf(command, result);
        }

        if (result.Error.Length > 0)
            session.ErrorOutput.WriteLine(result.Error);
    }

    private CommandException FailureOf(string command, PulumiResult result)
    {
        var line = $"pulumi {command} --stack {session.Stack}";
        return AzureFailures.Of(line, result) ?? PulumiErrors.Of(line, session.Stack, result.Error);
    }

    private static ImmutableArray<Operation> OperationsOf(PulumiResult result)
    {
        var deletesData = result.Messages("warning").Any(message => message.Contains("[data-deleted]", StringComparison.Ordinal));
        var operations = new List<Operation>();
        foreach (var step in result.Steps)
        {
            if (KindOf(step.Operation) is not { } kind || step.Type == "pulumi:pulumi:Stack")
                continue;
            operations.Add(new Operation(kind, new(step.Type, step.Name))
            {
                Changed = step.Changed,
                LosesData = deletesData && kind is OperationKind.Delete or OperationKind.Replace,
            });
        }

        return [.. operations];
    }

    // Reads, refreshes and the two halves of a replacement do not count as operations.
    private static OperationKind? KindOf(string operation) => operation switch
    {
        "same" => OperationKind.Same,
        "create" or "import" => OperationKind.Create,
        "update" => OperationKind.Update,
        "replace" => OperationKind.Replace,
        "delete" => OperationKind.Delete,
        _ => null,
    };
}
