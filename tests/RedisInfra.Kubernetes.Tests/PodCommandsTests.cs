using System.Text.RegularExpressions;
using k8s;
using RedisInfra.Verification;
using RedisInfra.Verifier;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>How the verification's pod disturbs others.</summary>
public sealed class PodCommandsTests
{
    private const string Get = "GET /api/v1/namespaces/shop/pods/data-node-0";
    private const string Delete = "DELETE /api/v1/namespaces/shop/pods/data-node-0";

    [Fact]
    public async Task A_crash_takes_the_pod_that_is_there_at_once_and_is_done_when_that_is_gone()
    {
        var pods = Seeing(("one", true), ("one", true), null);
        Assert.Null(await RunAsync(pods, "pod crash data-node-0"));
        Assert.Equal([Get, $"{Delete} one 1", Get, Get], pods.Asked);
    }

    [Fact]
    public async Task A_deletion_that_takes_nothing_away_has_failed() => Assert.Matches(
        @"data-node-0\b.*\b1 s\b", await RunAsync(Seeing(("one", true)), "pod crash data-node-0", seconds: 1));

    [Fact]
    public async Task A_restart_leaves_the_pod_its_time_and_waits_until_another_is_ready()
    {
        var pods = Seeing(("one", true), ("one", true), null, ("two", false), ("two", true));
        Assert.Null(await RunAsync(pods, "pod restart data-node-0"));
        Assert.Equal([Get, $"{Delete} one its own", Get, Get, Get, Get], pods.Asked);
    }

    [Theory]
    [InlineData("pod restart data-node-0")]
    [InlineData("pod await data-node-0")]
    public async Task One_that_is_down_is_waited_for_and_not_deleted(string command)
    {
        var pods = Seeing(null, ("two", false), ("two", true));
        Assert.Null(await RunAsync(pods, command));
        Assert.All(pods.Asked, asked => Assert.Equal(Get, asked));
    }

    [Fact]
    public async Task One_that_is_back_is_not_restarted_by_who_awaits_it()
    {
        var pods = Seeing(("two", true));
        Assert.Null(await RunAsync(pods, "pod await data-node-0"));
        Assert.Equal([Get], pods.Asked.Distinct());
    }

    [Theory]
    [InlineData("""{ "kind": "Status", "message": "pods \"data-node-0\" is forbidden" }""", "pods \"data-node-0\" is forbidden")]
    [InlineData("a proxy's words", "403: a proxy's words")]
    public async Task A_refusal_is_told_in_its_own_words(string answer, string told) => Assert.Matches(
        $@"data-node-0\b.*{Regex.Escape(told)}$", await RunAsync(Seeing(("one", true), answer), "pod crash data-node-0"));

    [Fact]
    public async Task What_is_not_about_pods_is_for_the_shell() => Assert.Matches(
        @"\b3\b.*handed over$", await RunAsync(Seeing(("one", true)), "echo handed over; exit 3"));

    private static FakePods Seeing(params (string Uid, bool Ready)?[] seen) => new() { Seen = new(seen) };

    private static FakePods Seeing((string Uid, bool Ready) seen, string refusal) => new() { Seen = new([seen]), Refusal = refusal };

    private static async Task<string?> RunAsync(FakePods pods, string command, int seconds = 30)
    {
        using var cluster = new k8s.Kubernetes(new KubernetesClientConfiguration { Host = "http://api" }, pods);
        return await new PodCommands(cluster, "shop", new ShellCommands(TimeProvider.System), TimeProvider.System)
            .RunAsync(command, TimeSpan.FromSeconds(seconds), CancellationToken.None);
    }
}
