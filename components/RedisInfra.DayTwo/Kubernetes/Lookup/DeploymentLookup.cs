using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Finds one stack's deployments in a cluster, and accepts only those that are certain to be the stack's.</summary>
internal sealed class DeploymentLookup(ClusterChoice choice, string project, string stack)
{
    /// <summary>Describes a deployment from the cluster's objects, ready to be used through the API server.</summary>
    /// <param name="operatorPassword">The password from the stack's outputs, if it has any. A deployment with the same one is the stack's.</param>
    /// <exception cref="CommandException">The cluster does not answer, has no such deployment, or may not be the stack's.</exception>
    public async Task<RunningDeployment> FindAsync(string ns, string name, string? operatorPassword, CancellationToken stop)
    {
        var access = new KubernetesAccess(choice.Cluster, ns, name);
        if (await DeploymentOwner.FindAsync(access, stop) is not { } owner || await access.DescribeAsync() is not { } running)
        {
            throw CommandException.Failed(
                DeploymentOwner.NotDeployed,
                $"{name}: is not deployed in namespace {ns} of {choice.Cluster.Description}. Deploy stack '{stack}', or select its cluster with --context NAME. "
                + "If it was deleted, see docs/how-to/backups.md#recover-lost-data");
        }

        var hasKnownPassword = operatorPassword is not null && operatorPassword == running.OperatorPassword;
        if (!hasKnownPassword && owner.RefusalFor(access, project, stack, choice.IsNamed) is { } refusal)
            throw refusal;

        // Without this check, a missing right would look like nodes that do not answer.
        try
        {
            await access.RequirePortForwardAsync(running);
        }
        catch (CommandException e)
        {
            throw CommandException.Failed($"{name}: {e.Message}");
        }

        return running with { Stack = stack };
    }
}
