using System.Net.WebSockets;
using System.Text.Json;
using k8s;
using k8s.Autorest;
using k8s.Exceptions;
using k8s.KubeConfigModels;
using k8s.Models;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>
/// A client for the cluster of one kubeconfig context, with no fallback. Nothing is read or contacted before the first request. A failed request
/// throws a <see cref="CommandException"/> with a code from <see cref="ClusterErrors"/>.
/// </summary>
internal sealed class KubernetesCluster
{
    private const string AccessReviews = "selfsubjectaccessreviews";
    private const int ReadAttempts = 3;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);

    private readonly Lazy<Task<ApiSession>> _session;

    private KubernetesCluster(Func<ApiSession> open) => _session = new(() => Task.Run(open));

    private KubernetesCluster(Func<List<K8SConfiguration>> read, string? context, string? cluster)
        : this(() => ApiSession.Open(KubeconfigReader.Select(read(), NullIfEmpty(context), NullIfEmpty(cluster))))
    {
    }

    /// <summary>Names the context and its server, for messages. Both are known after the first request.</summary>
    public string Description => Opened?.Description ?? "the Kubernetes cluster";

    /// <summary>Null before the first request.</summary>
    public Uri? Server => Opened?.Api.BaseUri;

    private ApiSession? Opened => _session is { IsValueCreated: true, Value.IsCompletedSuccessfully: true } ? _session.Value.Result : null;

    /// <param name="context">Null for the kubeconfig's current context.</param>
    public static KubernetesCluster FromText(string kubeconfig, string? context) =>
        new(() => [KubeconfigReader.Parse(kubeconfig)], context, cluster: null);

    /// <param name="path">A file, or a list of files as in <c>$KUBECONFIG</c>.</param>
    /// <param name="context">Null for the kubeconfig's current context.</param>
    public static KubernetesCluster FromFile(string path, string? context) => new(() => KubeconfigReader.ReadFiles(path), context, cluster: null);

    /// <summary>Uses the service account of the pod in which this process runs. Returns null if the pod has no token. Only the verifier calls this.</summary>
    public static KubernetesCluster? FromServiceAccount() => KubernetesClientConfiguration.IsInCluster() ? new(ApiSession.OpenInPod) : null;

    /// <summary>Selects the cluster as Pulumi's Kubernetes provider does from its settings of the same names.</summary>
    /// <param name="kubeconfig">A kubeconfig's text or its path. Null for this machine's kubeconfig.</param>
    public static KubernetesCluster FromProvider(string? kubeconfig, string? context, string? cluster = null)
    {
        var source = NullIfEmpty(kubeconfig) ?? NullIfEmpty(Environment.GetEnvironmentVariable("KUBECONFIG")) ?? "~/.kube/config";

        // A value that is not clearly a path is treated as kubeconfig text, because error messages quote paths and must never quote credentials.
        var isPath = source.StartsWith("~/", StringComparison.Ordinal)
            || source.Split(Path.PathSeparator).Any(File.Exists)
            || string.IsNullOrEmpty(kubeconfig);
        return new(() => isPath ? KubeconfigReader.ReadFiles(source) : [KubeconfigReader.Parse(source)], context, cluster);
    }

    /// <summary>Sends a request with the client library.</summary>
    /// <param name="right">Named in the error if the request is refused.</param>
    public Task<T> CallAsync<T>(ApiRight right, Func<IKubernetes, CancellationToken, Task<T>> request, CancellationToken stop = default) =>
        SendAsync(right, (session, limited) => RepeatReadAsync(right, () => request(session.Api, limited)), stop);

    public async Task<IList<V1Pod>> ListPodsAsync(string ns, string selector, CancellationToken stop = default)
    {
        var pods = await CallAsync(
            new("list", "pods", ns),
            (api, limited) => api.CoreV1.ListNamespacedPodAsync(ns, labelSelector: selector, cancellationToken: limited),
            stop);
        return pods.Items;
    }

    /// <summary>Like <see cref="CallAsync"/>, but returns null if the object does not exist.</summary>
    public async Task<T?> FindAsync<T>(ApiRight right, Func<IKubernetes, CancellationToken, Task<T>> request, CancellationToken stop = default)
        where T : class
    {
        try
        {
            return await CallAsync(right, request, stop);
        }
        catch (CommandException e) when (e.Code == ClusterErrors.NotFound)
        {
            return null;
        }
    }

    /// <summary>Asks the API server whether the kubeconfig's user has a right.</summary>
    public async Task<bool> AllowsAsync(ApiRight right, CancellationToken stop = default)
    {
        var resource = right.Resource.Split('/');
        var question = new V1SelfSubjectAccessReview
        {
            Spec = new()
            {
                ResourceAttributes = new()
                {
                    Verb = right.Verb,
                    Group = right.Group,
                    Resource = resource[0],
                    Subresource = resource.ElementAtOrDefault(1),
                    NamespaceProperty = right.Namespace,
                },
            },
        };
        var answer = await CallAsync(
            new("create", AccessReviews, Namespace: null) { Group = "authorization.k8s.io" },
            (api, limited) => api.AuthorizationV1.CreateSelfSubjectAccessReviewAsync(question, cancellationToken: limited),
            stop);
        return answer.Status.Allowed;
    }

    /// <inheritdoc cref="ApiSession.OpenWebSocketAsync"/>
    public Task<WebSocket> OpenWebSocketAsync(ApiRight right, string path, string[] protocols, CancellationToken stop) =>
        SendAsync(right, (session, limited) => session.OpenWebSocketAsync(path, protocols, limited), stop);

    private static string? NullIfEmpty(string? text) => string.IsNullOrEmpty(text) ? null : text;

    // An API server closes a new HTTP/2 connection if a busy client is slow to set it up, and a load balancer may close any. Only a read is safe to repeat.
    private static Task<T> RepeatReadAsync<T>(ApiRight right, Func<Task<T>> request) =>
        right is { Verb: "get" or "list" } or { Resource: AccessReviews } ? Retry.RunAsync(ReadAttempts, IsBrokenConnection, request) : request();

    private static bool IsBrokenConnection(Exception e) => e is IOException or HttpRequestException
    {
        HttpRequestError: not (HttpRequestError.NameResolutionError or HttpRequestError.ConnectionError or HttpRequestError.SecureConnectionError),
    };

    private async Task<T> SendAsync<T>(ApiRight right, Func<ApiSession, CancellationToken, Task<T>> request, CancellationToken stop)
    {
        var session = await _session.Value.WaitAsync(stop);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(s_timeout);
        try
        {
            return await request(session, limit.Token);
        }
        catch (HttpOperationException e)
        {
            throw ClusterErrors.OfResponse(session.Description, right, e.Response.StatusCode, e.Response.Content);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw ClusterErrors.OfUnreachable(session.Description, $"it did not answer within {s_timeout.TotalSeconds:0} s");
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            throw ClusterErrors.OfUnreachable(session.Description, e.GetBaseException().Message);
        }
        catch (JsonException)
        {
            throw ClusterErrors.OfUnreachable(session.Description, "the server's answer is not that of a Kubernetes API server");
        }
        catch (KubeConfigException e)
        {
            throw KubeconfigReader.Invalid($"cannot renew the credentials for {session.Description}: {e.Message.Split('\n')[0].Trim()}");
        }
    }
}
