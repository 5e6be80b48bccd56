namespace RedisInfra.Operations;

/// <summary>The object names and paths that the Kubernetes platform creates and that operations look up.</summary>
internal static class KubernetesLayout
{
    /// <summary>The directory in which pods mount the node scripts.</summary>
    public const string ScriptsPath = "/opt/redis-node";

    /// <summary>The directory in which the verification pod gets the server image's <c>redis-cli</c>.</summary>
    public const string ClientPath = "/tmp/client";

    /// <summary>The component through which external clients connect.</summary>
    public const string Gateway = "gateway";

    /// <summary>The key in the form Job's ConfigMap that lists the teams. push.sh depends on this name.</summary>
    public const string TeamsKey = "teams";

    /// <summary>The annotation of a team's Secret that describes the deployment to the team's program. Other releases read it.</summary>
    public const string TeamAccessAnnotation = "redisinfra.io/team-access";

    /// <summary>The component behind the Service that follows the primary.</summary>
    public const string Proxy = "proxy";

    /// <summary>The further proxies on every Kubernetes node. As a component of their own, they stay out of the others' budget and spreading.</summary>
    public const string NodeProxy = "proxy-local";

    public static string GatewayService(string deployment) => $"{deployment}-{Gateway}";

    /// <summary>Returns the name of the headless Service that gives data pods their names.</summary>
    public static string NodesService(string deployment) => $"{deployment}-nodes";

    public static string ExporterService(string deployment) => $"{deployment}-exporter";

    /// <summary>Returns the name of the form Job's ConfigMap, which every deployment has.</summary>
    public static string FormConfigMap(string deployment) => $"{deployment}-form";

    /// <summary>Returns the name of the Secret that holds the applications' passwords.</summary>
    public static string AuthSecret(string deployment) => $"{deployment}-auth";

    /// <summary>Returns the name of the Secret that holds the passwords that only the deployment itself uses.</summary>
    public static string InternalSecret(string deployment) => $"{deployment}-internal";

    /// <summary>Returns the name of the Secret that holds the certificate, unless the user provides an existing one.</summary>
    public static string CertificateSecret(string deployment) => $"{deployment}-certificate";
}
