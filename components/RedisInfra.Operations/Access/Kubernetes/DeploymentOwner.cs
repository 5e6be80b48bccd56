using System.Text.Json.Nodes;

namespace RedisInfra.Operations;

/// <summary>The stack that owns a deployment in a cluster, from its annotation or else from its record.</summary>
/// <param name="Project">Null if an earlier release deployed it. Then <paramref name="Stack"/> is null too.</param>
/// <param name="IsPulumi">Whether Pulumi applied the objects, so that its state holds the secrets.</param>
internal sealed record DeploymentOwner(string? Project, string? Stack, bool IsPulumi)
{
    public const string NotDeployed = "not-deployed";
    public const string Unconfirmed = "cluster-unconfirmed";
    public const string OtherStack = "owned-by-other-stack";

    /// <summary>On the form Job's ConfigMap, which every deployment has.</summary>
    public const string Annotation = "redisinfra.io/owner";

    /// <summary>Whether the objects themselves name the stack. Earlier releases named it only in the record under Pulumi.</summary>
    public bool IsMarked { get; init; }

    public static string MarkOf(string project, string stack) => $"{project}/{stack}";

    /// <summary>Adds the owner annotation to the form Job's ConfigMap, which every deployment has. Leaves other ConfigMaps unchanged.</summary>
    public static void Mark(JsonObject manifest, string project, string stack)
    {
        if (LiveObjects.LabelOf(manifest, "component") == "form")
            (manifest["metadata"]!["annotations"] ??= new JsonObject())[Annotation] = MarkOf(project, stack);
    }

    /// <summary>Returns null if the cluster has no such deployment.</summary>
    public static async Task<DeploymentOwner?> FindAsync(KubernetesAccess access, CancellationToken stop)
    {
        var form = await new LiveObjects(access).FindAsync("v1", "ConfigMap", KubernetesLayout.FormConfigMap(access.Name), stop);
        if (form?["metadata"] is not { } metadata)
            return null;
        var managers = (metadata["managedFields"] as JsonArray ?? []).Select(entry => entry?["manager"]?.ToString() ?? "");
        var isPulumi = managers.Any(manager => manager.StartsWith("pulumi", StringComparison.Ordinal));
        if (metadata["annotations"]?[Annotation]?.ToString().Split('/') is [var project, var stack])
            return new(project, stack, isPulumi) { IsMarked = true };
        var owner = (await access.ReadRecordAsync())?.Owner;
        return new(owner?.Project, owner?.Stack, isPulumi || owner?.Engine == RecordOwner.Pulumi);
    }

    /// <summary>Returns why a command for this stack must leave the deployment alone, or null if it is the stack's.</summary>
    /// <param name="isNamed">Whether the user or the stack selected the cluster.</param>
    public CommandException? RefusalFor(KubernetesAccess access, string project, string stack, bool isNamed)
    {
        var found = $"{access.Name}: the deployment in namespace {access.Namespace} of {access.Cluster.Description}";
        if (Stack is null)
        {
            if (isNamed)
                return null;
            return CommandException.Failed(
                Unconfirmed,
                $"{found} does not name its stack, and that is only the current context. Select the cluster of stack '{stack}' with --context NAME, or set `redisinfra:cluster.context`");
        }

        if (Stack == stack && (Project == project || isNamed))
            return null;
        var message = $"{found} belongs to stack '{Stack}' of project '{Project}', not to '{stack}'. Select the right cluster with --context NAME";
        var adopt = IsPulumi
            ? $"pulumi up --stack {stack}"
            : $"kubectl annotate configmap {KubernetesLayout.FormConfigMap(access.Name)} -n {access.Namespace} {Annotation}-";
        return CommandException.Failed(OtherStack, $"{message}. If you renamed the stack, run `{adopt}`");
    }
}
