using System.Diagnostics;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>Serves the test cluster's API over plain HTTP on the loopback address, with <c>kubectl proxy</c>.</summary>
internal sealed class ApiProxy(Process process, string kubeconfig) : IDisposable
{
    public string Kubeconfig => kubeconfig;

    /// <param name="directory">Gets the kubeconfig.</param>
    public static async Task<ApiProxy> StartAsync(TestCluster cluster, string directory)
    {
        // By default, the proxy rejects `exec`.
        var process = ChildProcess.Start(["env", "kubectl", "proxy", "--port=0", "--reject-paths=^$"], cluster.Environment);
        var proxy = new ApiProxy(process, Path.Combine(directory, "proxy.kubeconfig"));
        var announcement = await process.StandardOutput.ReadLineAsync() ?? throw new InvalidOperationException(await process.StandardError.ReadToEndAsync());
        await File.WriteAllTextAsync(proxy.Kubeconfig, $$"""
            apiVersion: v1
            kind: Config
            current-context: proxy
            clusters: [{ name: test, cluster: { server: "http://{{announcement.Split(' ')[^1]}}" } }]
            contexts: [{ name: proxy, context: { cluster: test } }]
            """);
        return proxy;
    }

    public void Dispose()
    {
        process.Kill();
        process.Dispose();
    }
}
