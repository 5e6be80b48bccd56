using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// A hash that changes with every change or repair of a deployment. Pulumi does not tell a program what it has changed.
/// </summary>
/// <param name="resources">The revision of the deployment's resources. Empty for a managed service.</param>
internal sealed class DeploymentRevision(
    ResolvedDeployment deployment, RunningDeployment running, string resources, VerificationRequest afterChange)
{
    public string Value => field ??= Hash(resources, ArgumentSettings.TextsOf(deployment.Topology, deployment.Platform, deployment.Settings));

    /// <summary>Reads a revision in a stack's outputs. Earlier releases hashed the stack file's values.</summary>
    public string FromStackOutput(string stored, IEnumerable<string> writtenSettings) =>
        stored == Hash(resources, writtenSettings) ? Value : stored;

    /// <summary>Reads a revision that an earlier release stored for a component.</summary>
    public string FromReleasedRecord(string stored)
    {
        // The arguments stood in for the resources of a managed service, except in a stack file.
        var arguments = string.Join('\n', ArgumentSettings.ToRecord(deployment.ListArguments()));
        var isUnchanged = stored == Hash(resources, []) || (resources.Length == 0 && stored == Hash(arguments, []));
        return isUnchanged ? Value : stored;
    }

    private string Hash(string ofResources, IEnumerable<string> settings)
    {
        var drills = afterChange.Drills.Select(WireName.Of);
        var workloads = afterChange.Workloads.Keys.Select(WireName.Of);

        // The resources' revision covers the logins and the subnet, which earlier releases did not hash. They left `IsProduction` out unless it was true.
        var described = (running with { Logins = null, Subnet = null, IsProduction = running.IsProduction is true ? true : null }).ToJson();
        return Digest.Of(string.Join('\n', [ofResources, described, .. settings, .. drills, .. workloads]));
    }
}
