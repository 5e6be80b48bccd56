using k8s;
using k8s.Models;

namespace RedisInfra.Operations.Tests;

/// <summary>The reasons that <c>status</c> gives for a pod whose server does not run.</summary>
public sealed class PodStateTests
{
    private const string Running = "phase: Running, containerStatuses: [{ name: redis, state: { running: {} } }]";

    [Theory]
    [InlineData(Running + ", conditions: [{ type: Ready, status: 'False' }, { type: ContainersReady, status: 'True' }]", "node-2 ... [node-not-ready]")]
    [InlineData("phase: Pending, conditions: [{ type: PodScheduled, status: 'False', message: 'Insufficient memory.' }]", "Insufficient memory [pod-pending]")]
    [InlineData(
        "phase: Pending, containerStatuses: [{ name: redis, state: { waiting: { reason: ErrImagePull, message: not found } } }]",
        "ErrImagePull: not found ... [pod-pending]")]
    [InlineData(
        "phase: Pending, initContainerStatuses: [{ name: mesh, state: { terminated: { reason: Error, exitCode: 3 } } }]",
        "mesh ... code 3 ... [pod-pending]")]
    [InlineData("phase: Failed, reason: Evicted, message: The node was low on memory.", "Failed ... Evicted ... low on memory ... [pod-pending]")]
    public void A_pod_is_explained_by_its_own_state(string status, string expected)
    {
        Assert.True(PodState.HasProblem(PodWith(status), out var problem));
        MessageAssert.Contains(expected, problem);
    }

    [Fact]
    public void A_server_that_runs_but_is_not_ready_is_not_blamed_on_its_Kubernetes_node() => Assert.False(PodState.HasProblem(
        PodWith(Running + ", conditions: [{ type: Ready, status: 'False' }, { type: ContainersReady, status: 'False' }]"), out _));

    private static V1Pod PodWith(string status) => KubernetesYaml.Deserialize<V1Pod>(
        $$"""{ metadata: { name: data-node-0 }, spec: { nodeName: node-2, containers: [{ name: redis }] }, status: { {{status}} } }""");
}
