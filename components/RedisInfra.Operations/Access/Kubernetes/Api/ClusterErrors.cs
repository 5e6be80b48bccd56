using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Operations;

/// <summary>The codes and messages for failed requests to the Kubernetes API.</summary>
internal static class ClusterErrors
{
    public const string InvalidKubeconfig = "kubeconfig-invalid";
    public const string Unreachable = "cluster-unreachable";
    public const string Unauthorized = "cluster-unauthorized";
    public const string Forbidden = "cluster-forbidden";
    public const string NotFound = "cluster-not-found";
    public const string PodMissing = "pod-missing";
    public const string Conflict = "cluster-conflict";
    public const string Refused = "cluster-refused";

    /// <summary>Returns whether the error is about the connection or the credentials, and so says nothing about the deployment.</summary>
    public static bool BlocksAccess(CommandException e) => e.Code is InvalidKubeconfig or Unreachable or Unauthorized or Forbidden;

    /// <param name="cluster">The context and its server.</param>
    public static CommandException OfResponse(string cluster, ApiRight right, HttpStatusCode status, string? body) => status switch
    {
        HttpStatusCode.Unauthorized => CommandException.Failed(
            Unauthorized,
            $"{cluster} rejected the credentials. Log in again, or use a newer kubeconfig"),
        HttpStatusCode.Forbidden => CommandException.Failed(
            Forbidden,
            $"{cluster} does not allow {right} ({MessageOf(status, body)}). Grant that right to the kubeconfig's user"),
        HttpStatusCode.NotFound when right.Resource.StartsWith("pods/", StringComparison.Ordinal) => CommandException.Failed(
            PodMissing,
            $"the pod does not exist in namespace {right.Namespace} ({MessageOf(status, body)})"),
        _ => CommandException.Failed(
            status switch { HttpStatusCode.NotFound => NotFound, HttpStatusCode.Conflict => Conflict, _ => Refused },
            $"{cluster} answered {right} with: {MessageOf(status, body)}"),
    };

    public static CommandException OfUnreachable(string cluster, string reason) =>
        CommandException.Failed(
            Unreachable,
            $"cannot reach {cluster}: {reason.ReplaceLineEndings(" ").TrimEnd('.')}. Check the network, and the server's address in the kubeconfig");

    private static string MessageOf(HttpStatusCode status, string? body)
    {
        try
        {
            if (JsonNode.Parse(body ?? "") is JsonObject reply && reply["message"] is JsonValue message)
                return message.ToString();
        }
        catch (JsonException)
        {
            // The body is not JSON. A kubelet or a proxy answers with plain text.
        }

        var line = (body ?? "").Trim().Split('\n')[0];
        return $"HTTP {(int)status} {line[..Math.Min(line.Length, 200)]}".TrimEnd();
    }
}
