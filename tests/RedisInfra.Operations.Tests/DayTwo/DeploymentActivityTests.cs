using k8s.Models;

namespace RedisInfra.Operations.Tests;

/// <summary>Which Jobs keep <c>restart</c> and <c>rotate</c> from starting.</summary>
public sealed class DeploymentActivityTests
{
    private const string Image = "redis:8";

    [Theory]
    [InlineData("form")]
    [InlineData("verification")]
    public void The_Job_of_the_latest_update_counts_before_its_pod_runs(string component) =>
        Assert.Equal("new", Find(Finished(minute: 1), Active("new", component, minute: 1)));

    [Theory]
    [InlineData("form")]
    [InlineData("verification")]
    public void A_Job_that_cannot_start_is_ignored_after_a_later_update(string component) =>
        Assert.Null(Find(Active("old", component, minute: 1), Finished(minute: 2)));

    [Fact]
    public void A_form_Job_that_cannot_start_is_ignored_once_the_nodes_have_another_image() =>
        Assert.Null(Find(Finished(minute: 1), Active("reverted", "form", minute: 2, image: "redis:typo")));

    [Fact]
    public void A_superseded_Job_counts_while_it_runs() =>
        Assert.Equal("old", Find(Active("old", "form", minute: 1, image: "redis:7", ready: 1), Finished(minute: 2)));

    private static string? Find(params V1Job[] jobs) => DeploymentActivity.FindJobInProgress(jobs, [new() { Spec = new() { Template = PodOf(Image) } }]);

    private static V1Job Finished(int minute)
    {
        var job = Active("finished", "form", minute);
        job.Status = new() { Succeeded = 1 };
        return job;
    }

    private static V1Job Active(string name, string component, int minute, string image = Image, int ready = 0) => new()
    {
        Metadata = new()
        {
            Name = name,
            CreationTimestamp = DateTime.UnixEpoch.AddMinutes(minute),
            Labels = new Dictionary<string, string>(StringComparer.Ordinal) { [KubernetesLabels.Component] = component },
        },
        Spec = new() { Template = PodOf(image) },
        Status = new() { Active = 1, Ready = ready },
    };

    private static V1PodTemplateSpec PodOf(string image) => new() { Spec = new() { Containers = [new() { Image = image }] } };
}
