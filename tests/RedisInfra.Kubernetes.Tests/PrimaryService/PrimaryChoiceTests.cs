namespace RedisInfra.Kubernetes.Tests;

/// <summary>The rules by which a proxy chooses the primary, including the partitions that the test cluster cannot make.</summary>
public sealed class PrimaryChoiceTests
{
    [Fact, Runs(Tier.Ci, Needs.Cluster)]
    public async Task A_proxy_chooses_at_most_one_node_and_never_a_replaced_primary()
    {
        const string Configuration = "global\n  lua-load /cases/choose-primary-cases.lua\nfrontend unused\n  bind 127.0.0.1:6379\n  timeout client 1s\n";
        string[] command =
        [
            "docker", "run", "--rm", "--interactive", "--network", "none",
            "--volume", $"{Repository.Path("components/RedisInfra.Components/Platforms/Kubernetes/PrimaryService")}:/product:ro",
            "--volume", $"{Repository.Path("tests/RedisInfra.Kubernetes.Tests/PrimaryService")}:/cases:ro",
            ProxiedDeployment.Image, "sh", "-c", "cat >/tmp/haproxy.cfg && haproxy -c -f /tmp/haproxy.cfg",
        ];

        var output = ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command, input: Configuration), command);

        Assert.Contains("[cases-passed]", output, StringComparison.Ordinal);
    }
}
