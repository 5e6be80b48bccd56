using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The Kubernetes cluster to deploy to. You must specify it, because your kubeconfig's current context is never used implicitly.</summary>
internal sealed record ClusterConfig
{
    private const string Path = "redisinfra:cluster";

    /// <summary>The contents of a kubeconfig file. Store it as a <c>secure:</c> value.</summary>
    /// <remarks>
    /// <para>
    /// It may hold a token, a client certificate or an <c>exec</c> credential plugin. <c>tokenFile</c> and <c>proxy-url</c> are not supported. For a proxy,
    /// set <c>HTTPS_PROXY</c>.
    /// </para>
    /// </remarks>
    [Secret]
    public string? Kubeconfig { get; init; }

    /// <summary>The name of a context in <see cref="Kubeconfig"/>, or in this machine's kubeconfig if that setting is omitted.</summary>
    /// <example>staging</example>
    public string? Context { get; init; }

    /// <summary>Another Pulumi stack that exports the kubeconfig as an output, written as <c>organization/project/stack</c>.</summary>
    /// <example>acme/clusters/prod</example>
    public string? Stack { get; init; }

    /// <summary>The output of <see cref="Stack"/> that holds the kubeconfig. Default <c>kubeconfig</c>.</summary>
    public string Output { get; init; } = "kubeconfig";

    /// <summary>An AKS cluster, either created by this stack or existing.</summary>
    public AksSettings? Aks { get; init; }

    /// <summary>Returns the errors in these settings.</summary>
    public IEnumerable<SettingError> Errors()
    {
        var hasKubeconfigOrContext = Kubeconfig is not null || Context is not null;
        if (Stack is not null && hasKubeconfigOrContext)
        {
            const string Message = "the cluster is named twice. Set either `stack`, or `kubeconfig` and `context`";
            yield return new SettingError($"{Path}.stack", Stack, Message) { Code = "conflicting-settings" };
        }

        if (Aks is not null && (hasKubeconfigOrContext || Stack is not null))
        {
            const string Message = "the cluster is named twice. With `aks`, remove `kubeconfig`, `context` and `stack`";
            yield return new SettingError($"{Path}.aks", Aks.Name, Message) { Code = "conflicting-settings" };
        }

        foreach (var error in Aks is null ? [] : AksClusterArgs.Errors(Aks))
        {
            yield return error with { Path = $"{Path}.aks.{error.Path}" };
        }
    }

    /// <summary>Returns warnings and notes about settings that are valid.</summary>
    public IEnumerable<SettingAdvice> Advice() => Aks is null
        ? []
        : AksClusterArgs.Advice(Aks).Select(a => a with { Path = $"{Path}.aks.{a.Path}" });

    /// <summary>Returns the production rules that the cluster breaks.</summary>
    internal IEnumerable<SettingError> Breaches(StackEnvironment environment) => Aks is null || environment != StackEnvironment.Production
        ? []
        : AksProductionRules.Validate(Aks).Select(error => error.Under($"{Path}.aks"));

    /// <summary>Returns an error if a deployment uses Kubernetes and no cluster is named.</summary>
    public IEnumerable<SettingError> Missing(IEnumerable<DeploymentConfig> deployments)
    {
        const string Message = "is required for Kubernetes. Set `kubeconfig` (as a `secure:` value), `context` (from this machine's "
            + "kubeconfig), `stack` (a stack with a `kubeconfig` output) or `aks`";
        var isNamed = Kubeconfig is not null || Context is not null || Stack is not null || Aks is not null;
        if (isNamed || !StackCluster.IsUsedBy(deployments))
        {
            return [];
        }

        return [new SettingError(Path, Found: null, Message) { Code = "missing" }];
    }
}
