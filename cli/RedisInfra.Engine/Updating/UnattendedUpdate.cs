using System.Collections.Immutable;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Engine.Verifying;
using RedisInfra.Stacks;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Applies a program's rotation with the embedded engine. It runs no drills, and throws a <see cref="CommandException"/> if it fails.</summary>
internal sealed class UnattendedUpdate(EngineSession session, IRunView view, CancellationToken stop)
    : EmbeddedUpdate(session, view, new Options { SkipDrills = true }, stop)
{
    // The rotation has checked that its edits are the only change, so there is nothing to confirm.
    protected override Task<bool> ConfirmAsync(
        Plan plan, StackFile file, StackConfig config, StackState state, StackDrills drills, ImmutableArray<Confirmation> unconfirmed) =>
        Task.FromResult(true);

    protected override void ReportFailures(Outcome outcome)
    {
        Stop.ThrowIfCancellationRequested();
        throw Unfinished(outcome.Failures.Select(failure => failure.ToString()));
    }

    protected override Task ReportResultAsync(Outcome outcome, VerificationReport report, ImmutableArray<Confirmation> losses, IReadOnlyCollection<string> canaryNodes) =>
        report.Passed
            ? Task.CompletedTask
            : throw Unfinished(report.Deployments.SelectMany(d => d.Value.Failures.Select(failure => $"{d.Key}: {failure.Name}: {failure.Detail}")));

    private static CommandException Unfinished(IEnumerable<string> causes) => CommandException.Failed(
        "update-required",
        string.Join(Environment.NewLine, causes.Append("the stack file is edited, but the update did not finish. Run `redisinfra up` to finish the rotation")));

    private sealed record Options : EmbeddedUpdateOptions;
}
