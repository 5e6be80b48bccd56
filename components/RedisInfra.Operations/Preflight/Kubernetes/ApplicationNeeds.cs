using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The guards on what applications get from a deployment: their connection Secrets, and a way through the NetworkPolicy.</summary>
internal sealed record ApplicationNeeds
{
    /// <summary>The Secrets to deliver without their content, each with the path of the setting that asks for it.</summary>
    public ImmutableArray<(string Setting, JsonObject Manifest)> Secrets { get; init; } = [];

    /// <summary>Whether the NetworkPolicy admits only pods that have the client label.</summary>
    public bool AdmitsOnlyByLabel { get; init; }

    /// <param name="access">Null if the cluster is not known.</param>
    /// <param name="isRendered">Whether someone else applies the manifests, who may have other rights and may create the namespaces.</param>
    public async Task<PreflightResult> CheckAsync(KubernetesAccess? access, PreflightRequest request, DeploymentUpdate update, bool isRendered)
    {
        if (access is null)
            return new();
        var guard = new ConnectionSecretGuard(access, (update.Previous?.Access as KubernetesAccess)?.Namespace)
        {
            TriesWrites = !isRendered,
            NeedsRights = !isRendered && !request.IsPreview,
        };
        var results = await Task.WhenAll(Secrets.Select(secret => guard.CheckAsync(secret.Setting, secret.Manifest)));
        var admitsNone = AdmitsOnlyByLabel && await LacksLabelledPodAsync(access);
        return PreflightResult.Combine([.. results, new() { Advice = admitsNone ? [NoApplicationAdmitted(access)] : [] }]);
    }

    private static async Task<bool> LacksLabelledPodAsync(KubernetesAccess access)
    {
        try
        {
            return (await access.Cluster.ListPodsAsync(access.Namespace, $"{KubernetesLabels.Client}={access.Name}")).Count == 0;
        }
        catch (CommandException)
        {
            return false; // the other guards report a cluster that cannot be read
        }
    }

    private static SettingAdvice NoApplicationAdmitted(KubernetesAccess access) => new(
        "platform.networkPolicy",
        "admits no application. To admit a namespace and give it a connection Secret, add a user such as "
        + "`auth: { users: { shop: { keys: [\"*\"], namespaces: [shop] } } }`. To admit one without a Secret, list it in "
        + $"`platform.networkPolicy.clientNamespaces`, or label pods in namespace {access.Namespace} with `{KubernetesLabels.Client}: {access.Name}` "
        + "[no-application-admitted]",
        IsWarning: false);
}
