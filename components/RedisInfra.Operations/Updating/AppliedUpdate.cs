using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>What an engine has deployed, and how it is to be verified.</summary>
internal sealed record AppliedUpdate(ImmutableArray<AppliedDeployment> Deployments, UpdateCompletion Completion)
{
    /// <summary>Whether the user accepts the keys that any deployment lost in earlier updates.</summary>
    public bool AcceptsLoss { get; init; }

    public AppliedDeployment? Of(DeploymentUpdate update) => Deployments.FirstOrDefault(deployment => deployment.Running.Name == update.Name);

    /// <summary>Returns true if the change is final whatever the verification finds, or if a new deployment's drills need a record for their journal.</summary>
    public bool IsRecordedBeforeVerification(DeploymentUpdate update)
    {
        var isFinal = Completion == UpdateCompletion.Complete && Of(update) is { HasChanged: true };
        var lacksRecord = update.Previous is null or { IsMissing: true };
        return isFinal || (lacksRecord && Of(update) is { Request.Drills.IsEmpty: false });
    }
}
