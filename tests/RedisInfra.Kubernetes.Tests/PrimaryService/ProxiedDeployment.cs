namespace RedisInfra.Kubernetes.Tests;

/// <summary>Steps that the tests of the primary Service share.</summary>
internal static class ProxiedDeployment
{
    public const string Image = "redisinfra-test/haproxy:3.0";
    public const string ProxySetting = $"primaryService: {{ enabled: true, image: {Image} }}";
    public const string NoProxySetting = "primaryService: { enabled: false }";
    public const string Service = "data-primary";
    public const string ProxyPods = "app.kubernetes.io/component=proxy";

    /// <summary>Waits until the proxies are ready and the client can write through the Service.</summary>
    public static async Task UntilServingAsync(this TestNamespace ns, TestClient client)
    {
        await ns.UntilAsync("two ready proxies", async () => (await ns.ListAsync("pods", ProxyPods)).Count(pod => pod.IsReady()) == 2);
        await ns.UntilAsync(() => client.AskAsync(client.HostOf(Service), "SET", "probe", "1"), reply => reply == "OK");
    }

    /// <summary>Waits until all running proxies send their clients to the same pod, other than the given one, and returns it.</summary>
    public static Task<string> UntilChosenAsync(this TestNamespace ns, string? except = null) => ns.UntilAsync(
        async () =>
        {
            var readyProxies = (await ns.ListAsync("pods", ProxyPods)).Where(pod => pod.IsReady());
            var logs = await Task.WhenAll(readyProxies.Select(pod => ns.LogAsync(pod.Name())));
            return string.Join(' ', logs.Select(LastChoice).Distinct());
        },
        chosen => chosen.StartsWith("data-node-", StringComparison.Ordinal) && !chosen.Contains(' ', StringComparison.Ordinal) && chosen != except);

    /// <summary>Opens an idle connection through the Service. The inner task ends when the connection closes, with the client's exit code.</summary>
    public static async Task<Task<ProcessResult>> SubscribeAsync(this TestNamespace ns, TestClient client)
    {
        var (host, channel) = (client.HostOf(Service), $"channel-{Guid.NewGuid():N}");
        var script = $$"""{{ClientScripts.Functions}}; exec "${cli[@]}" -h {{host}} -p "$PORT" SUBSCRIBE {{channel}}""";
        var subscriber = ns.ExecAsync(client.Pod, "bash", "-c", script);
        await ns.UntilAsync(() => client.AskAsync(host, "PUBLISH", channel, "hello"), receivers => receivers == "1");
        return subscriber;
    }

    /// <summary>Returns the word before the code in a proxy's last message about the primary. After a change, it is the pod's name.</summary>
    private static string LastChoice(string log)
    {
        var message = log.Split('\n').LastOrDefault(
            line => line.EndsWith("[primary-changed]", StringComparison.Ordinal) || line.EndsWith("[no-primary]", StringComparison.Ordinal));
        return message is null ? "none" : message.Split(' ')[^2];
    }
}
