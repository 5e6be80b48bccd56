using System.Collections.Immutable;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>
/// The steps of every update: of a stack file or of one component, under Pulumi, the embedded engine or <c>render</c>. The caller asks for consent before
/// <see cref="BeginAsync"/>, and applies the resources before <see cref="FinishAsync"/>.
/// </summary>
internal sealed class UpdateSequence(PreflightRequest request, UpdateVerifier verifier, CancellationToken stop)
{
    private bool _changesResources;

    /// <summary>One for each planned deployment, once the guards have passed.</summary>
    public ImmutableArray<DeploymentUpdate> Updates { get; private set; } = [];

    /// <summary>Finds the previous deployments and runs the guards.</summary>
    /// <param name="plan">Returns whether the update changes a resource. Null for an engine that cannot tell in advance.</param>
    public async Task<PreflightResult> GuardAsync(Func<Task<bool>>? plan = null)
    {
        var preflight = new Preflight(request);
        if (!request.IsPreview)
            await verifier.RecoverFromDrillsAsync(request, await preflight.ListDeployedAsync(), stop);
        _changesResources = plan is null || await plan();
        var verdict = await preflight.RunAsync(readsNodes: _changesResources);
        Updates = verdict.Errors.IsEmpty ? verdict.Updates : [];
        return verdict;
    }

    /// <summary>Begins one deployment at a time, so that a platform's refusal leaves the later ones untouched. A preview begins nothing.</summary>
    /// <exception cref="CommandException">The platform refuses a change.</exception>
    public async Task BeginAsync()
    {
        var begun = _changesResources && !request.IsPreview ? Updates : [];
        foreach (var update in begun.Where(update => !update.BeginsAfterReview))
            await update.BeginAsync();
    }

    /// <summary>Verifies the deployments and records the results. A preview must not call it.</summary>
    public async Task<VerificationReport> FinishAsync(AppliedUpdate applied)
    {
        await Task.WhenAll(Updates.Where(applied.IsRecordedBeforeVerification).Select(update => update.MarkAppliedAsync()));
        var report = await verifier.VerifyAsync(applied, Updates, stop);
        var isApplied = applied.Completion == UpdateCompletion.Complete || (applied.Completion == UpdateCompletion.IfVerified && report.Passed);
        await Task.WhenAll(Updates.Select(update => Task.Run(() => update.FinishAsync(report.Deployments.GetValueOrDefault(update.Name), isApplied))));
        await Task.WhenAll(Updates.Select(RevokeExternalPasswordsAsync));
        verifier.PrintPreviousPasswords(applied);
        return report;
    }

    // An existing Secret changes without an update, so no resource shows that there is a password to revoke.
    private async Task RevokeExternalPasswordsAsync(DeploymentUpdate update)
    {
        var auth = request.Deployments.Single(next => next.Name == update.Name).Settings.Auth;
        var users = auth is { Enabled: true, ExistingSecret: not null } ? auth.ApplicationUsers.Where(user => !auth.AcceptsPreviousOf(user)).ToList() : [];
        if (users.Count == 0 || update.Previous is null || !request.InspectsHosts)
            return;
        using var revocation = await PasswordRevocation.OpenAsync(update.Access, update.Next, TimeProvider.System)
            ?? throw CommandException.Failed(
                "not-revoked",
                $"{update.Name}: the pods cannot be reached from here, so a password that the Secret had before works for up to an hour, "
                + "despite `acceptFormer: false`. Run the update with the Role redisinfra-connect");
        await revocation.CloseConnectionsAsync(await revocation.RemovePreviousAsync(users));
    }
}
