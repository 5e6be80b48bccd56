using System.Net;
using k8s;
using k8s.Autorest;
using k8s.Models;
using RedisInfra.Verification;

namespace RedisInfra.Verifier;

/// <summary>
/// The commands <c>pod crash NAME</c>, <c>pod restart NAME</c> and <c>pod await NAME</c>, carried out here: a program for each would take
/// the memory and the processor's time that the drill's own clients are measured with. All others are for the shell.
/// </summary>
internal sealed class PodCommands(IKubernetes cluster, string ns, INodeCommands others, TimeProvider time) : INodeCommands
{
    // Not 0: that takes the pod out of the books at once, and while its server still ends another may start on the same volume. The kubelet
    // gives a second in either case.
    private const int AtOnce = 1;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);

    public async Task<string?> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation)
    {
        if (command.Split(' ') is not ["pod", var verb, var name])
            return await others.RunAsync(command, timeout, cancellation);
        using var late = new CancellationTokenSource(timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellation);
        try
        {
            await RunAsync(verb, name, either.Token);
            return null;
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested)
        {
            return $"pod {name}: took longer than {timeout.TotalSeconds:0} s";
        }
        catch (HttpOperationException e)
        {
            return $"pod {name}: the API server refused the request: {MessageOf(e)}";
        }
        catch (HttpRequestException e)
        {
            return $"pod {name}: the API server can't be reached: {e.Message}";
        }
    }

    private async Task RunAsync(string verb, string name, CancellationToken stop)
    {
        var before = await ReadAsync(name, stop);
        switch (verb)
        {
            case "crash":
                await DeleteAsync(name, before, AtOnce, stop);
                await UntilAsync(name, pod => pod?.Uid() != before?.Uid(), stop);
                break;
            case "restart" when IsReady(before):
                await DeleteAsync(name, before, seconds: null, stop);
                await UntilAsync(name, pod => pod?.Uid() != before!.Uid() && IsReady(pod), stop);
                break;
            default:
                await UntilAsync(name, IsReady, stop);
                break;
        }
    }

    // The pod that was looked at, and none that came in its place.
    private Task<V1Pod> DeleteAsync(string name, V1Pod? pod, int? seconds, CancellationToken stop) => cluster.CoreV1.DeleteNamespacedPodAsync(
        name, ns, new V1DeleteOptions { GracePeriodSeconds = seconds, Preconditions = new V1Preconditions { Uid = pod?.Uid() } }, cancellationToken: stop);

    private async Task<V1Pod?> ReadAsync(string name, CancellationToken stop)
    {
        try
        {
            return await cluster.CoreV1.ReadNamespacedPodAsync(name, ns, cancellationToken: stop);
        }
        catch (HttpOperationException e) when (e.Response.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    private async Task UntilAsync(string name, Func<V1Pod?, bool> holds, CancellationToken stop)
    {
        while (!holds(await ReadAsync(name, stop)))
            await Task.Delay(s_pause, time, stop);
    }

    private static bool IsReady(V1Pod? pod) => pod is { Metadata.DeletionTimestamp: null }
        && pod.Status?.Conditions?.Any(c => c is { Type: "Ready", Status: "True" }) == true;

    private static string MessageOf(HttpOperationException e)
    {
        try
        {
            return KubernetesJson.Deserialize<V1Status>(e.Response.Content).Message ?? $"{(int)e.Response.StatusCode}";
        }
        catch (System.Text.Json.JsonException)
        {
            return $"{(int)e.Response.StatusCode}: {e.Response.Content}"; // of a proxy between
        }
    }
}
