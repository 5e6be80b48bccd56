using System.Text.RegularExpressions;

namespace RedisInfra.Kubernetes.Tests;

public sealed partial class AccessChangeTests
{
    /// <summary>One writer asks the sentinels in plain text until another has moved to TLS through the primary Service.</summary>
    private static async Task MoveToTlsAsync(AccessStack stack, TestClient client)
    {
        var ns = stack.Data.Namespace;
        var primary = client.HostOf(ProxiedDeployment.Service);
        string[] dataPods = ["data-node-0", "data-node-1"];

        void SetMode(string mode) => stack.Settings["tls"] = $"{{ enabled: true, mode: {mode}, port: 6479 }}";

        Task<ProcessResult> DeployAsync(string mode)
        {
            SetMode(mode);
            return stack.UpAsync("--skip-preview");
        }

        async Task<string> RefusalOfAsync(string mode)
        {
            SetMode(mode);
            stack.Data.WriteStack(stack.Text);
            return (await stack.Data.Pulumi.Fails("preview")).Output;
        }

        await client.UsePortsAsync(6379, 26379, tls: false);
        await WithoutLossAsync(client, async () => MessageAssert.Contains("[sentinels-announce-one-port]", (await DeployAsync("allow")).Output));
        Assert.Equal("PONG", await client.AskAsync(primary, "PING"));

        var running = await ns.UidsAsync(dataPods);
        await WithoutLossAsync(client, async () =>
        {
            await client.UsePortsAsync(6479, 26479, tls: true);
            var token = Regex.Match(await RefusalOfAsync("prefer"), @"cut-off-clients-\w+", RegexOptions.None, TimeSpan.FromSeconds(5)).Value;
            var confirmed = $"{stack.Text}\n  redisinfra:confirm: {{ data: {token} }}";
            var encrypted = await client.WriteWhileAsync(() => stack.Data.UpAsync(confirmed, "--skip-preview"), ProxiedDeployment.Service);
            Assert.Equal(0, encrypted.Lost);

            var pod = $"pod {ns.Name}/{client.Pod}";
            MessageAssert.Contains($"at {pod}) ... [plain-text-open]", (await stack.Data.RunAsync("status")).Output.ReplaceLineEndings(" "));
            MessageAssert.Contains($"without TLS ... at {pod}) ... [confirmation-required]", await RefusalOfAsync("require"));
        });
        Assert.Equal(running, await ns.UidsAsync(dataPods));

        await WithoutLossAsync(client, () => DeployAsync("require"));
        Assert.Equal("PONG", await client.AskAsync(primary, "PING"));
        Assert.Equal("port\n0", await ns.RedisCliAsync("data-node-0", "CONFIG", "GET", "port"));
    }
}
