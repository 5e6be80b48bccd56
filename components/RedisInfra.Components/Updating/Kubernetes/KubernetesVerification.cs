using Pulumi;
using RedisInfra.Components.Kubernetes;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Prepares the verification of a Kubernetes deployment through the API server. Credentials that can deploy may lack the rights for it. That gives a
/// warning, and does not fail the update. A missing Secret fails it, because no pod can start.
/// </summary>
internal static class KubernetesVerification
{
    /// <summary>Returns the deployment with a gateway to its pods, and with the drills that run from this machine. Does nothing under mocks.</summary>
    public static async Task<AppliedDeployment> PrepareAsync(KubernetesPlatform platform, Redis redis, AppliedDeployment target, DrillSchedule drills)
    {
        if (redis.Checked?.Update is not { } update)
            return target;
        if (redis.Review is ObjectReview review)
            await review.FinishAsync();
        var name = target.Running.Name;
        var cluster = platform.ClusterAfterUpdate is { } ofStack ? await ofStack() : await ProviderCluster.OfResourceAsync(redis.Deployed.LastResource!, platform.Cluster);
        var access = cluster is null ? null : new KubernetesAccess(cluster, platform.Namespace, name);
        update.Access = access;
        if (!redis.Resolved.Verify)
            return target;
        if (access is null)
            return Skip("the cluster of its Kubernetes provider is not known. Pass the provider in the component's `Providers`");
        try
        {
            await access.RequirePortForwardAsync(target.Running);
            await PostponeForbiddenAsync(access, target.Running.Shape, drills);
            return drills.ApplyTo(await access.AttachAsync(target.Running)) with { IsVerified = true };
        }
        catch (CommandException e) when (e.Code != MountedSecrets.Missing)
        {
            return Skip(e.Message);
        }

        AppliedDeployment Skip(string reason)
        {
            var scope = platform.VerifiesInside ? "is verified only by its Job, which compares no key counts" : "is not verified";
            Log.Warn($"{name} {scope}: {reason} [not-verified]");
            return target;
        }
    }

    private static async Task PostponeForbiddenAsync(KubernetesAccess access, ExpectedShape shape, DrillSchedule drills)
    {
        foreach (var drill in drills.Due)
        {
            if (await PodDrills.FindMissingRightAsync(access, drill, shape) is { } right)
            {
                drills.Postpone(drill);
                Log.Warn($"{access.Name}: the `{WireName.Of(drill)}` drill does not run, because it needs {right}. Grant that right, or remove the drill [drill-not-permitted]");
            }
        }
    }
}
