using Pulumi;
using Pulumi.Utilities;

namespace RedisInfra.Components;

/// <summary>Reports an update that applies only the part of a change that <c>--target</c> or <c>--exclude</c> selects.</summary>
internal static class PartialUpdate
{
    /// <summary>Waits until the resources are registered.</summary>
    /// <returns>The error that replaces the verification, or null if the deployment can be verified.</returns>
    public static async Task<string?> FindErrorAsync(ProgramEngine engine, CheckedUpdate? passed, PlatformDeployment deployed)
    {
        if (passed is null || engine.IsRefreshOrDestroy)
            return null;
        var leftOut = new List<string>();
        foreach (var input in deployed.TrackedInputs)
        {
            if (await input.IsLeftOutAsync())
                leftOut.Add(input.Resource.GetResourceName());
        }

        if (leftOut.Count == 0)
            return null;

        passed.Update.IsPartial = true;
        var message = Describe(deployed, [.. leftOut.Distinct(StringComparer.Ordinal)]);

        // With unchanged settings the checks still apply. With an unknown output the verification never starts, so it cannot report the error.
        if (engine.IsUpdate && passed.Update.ChangesSettings && await OutputUtilities.GetIsKnownAsync(deployed.Revision!))
            return message;
        Log.Warn(message);
        return null;
    }

    /// <summary>Makes the output of a resource unknown if its creation was left out. The SDK gives it no value, but calls it known.</summary>
    public static Output<string> UnknownIfLeftOut(this Output<string> output, ProgramEngine engine) => !engine.IsLive
        ? output
        : output.Apply(value => string.IsNullOrEmpty(value) ? OutputUtilities.CreateUnknown("") : Output.Create(value));

    private static string Describe(PlatformDeployment deployed, List<string> leftOut)
    {
        var tracked = deployed.TrackedInputs.Select(input => input.Resource.GetResourceName());
        var current = deployed.Nodes.Select(node => node.Name).Intersect(tracked.Except(leftOut, StringComparer.Ordinal), StringComparer.Ordinal).ToList();
        var applied = current.Count == 0 ? "" : $" Only {string.Join(", ", current)} {(current.Count == 1 ? "is" : "are")} up to date afterwards.";
        return $"{deployed.Plan.Deployment}: this update is limited by `--target` or `--exclude`, and leaves out changes to {string.Join(", ", leftOut)}.{applied} "
            + $"A full update must follow: run `pulumi up --stack {Deployment.Instance.StackName}` without these options [partial-update]";
    }
}
