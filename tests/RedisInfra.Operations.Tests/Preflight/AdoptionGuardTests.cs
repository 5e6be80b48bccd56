using RedisInfra.Topology;

namespace RedisInfra.Operations.Tests;

/// <summary>When Pulumi may adopt the objects of a deployment on Kubernetes.</summary>
public sealed class AdoptionGuardTests : IDisposable
{
    private readonly PreflightRig _rig = new();

    [Theory]
    [InlineData("new", "absent", null, null, "None")]
    [InlineData("begun", "absent", null, null, "Unfinished")]
    [InlineData("begun", "ours", null, null, "Unfinished")]
    [InlineData("begun", "ours", false, null, "None")]
    [InlineData("remembered", "ours", false, null, "None")]
    [InlineData("remembered", "ours", true, null, "Unfinished")]
    [InlineData("remembered", "ours", null, null, "Unfinished")]
    [InlineData("remembered", "unmarked", null, null, "None")]
    [InlineData("remembered", "unmarked", true, null, "Unfinished")]
    [InlineData("new", "ours", false, null, "take-over")]
    [InlineData("new", "rendered", null, null, "take-over")]
    [InlineData("new", "unmarked", null, null, "take-over")]
    [InlineData("new", "ours", false, "take-over", "Takeover")]
    [InlineData("remembered", "ours", false, "take-over", "Takeover")]
    [InlineData("new", "other", false, null, "owned-by-other-stack")]
    [InlineData("new", "other", false, "take-over", "owned-by-other-stack")]
    [InlineData("remembered", "other", false, "take-over", "owned-by-other-stack")]
    // A renamed stack goes on, and the provider refuses what its state lacks.
    [InlineData("remembered", "other", true, null, "None")]
    [InlineData("begun", "other", null, null, "None")]
    // An earlier release left no trace of a program without outputs.
    [InlineData("no outputs", "unmarked", null, null, "not-in-state")]
    [InlineData("begun", "unmarked", null, null, "not-in-state")]
    public void The_state_the_owner_and_the_record_decide(string state, string owner, bool? isCreating, string? consent, string expected) =>
        Assert.Equal(expected, Decide(state, owner, isCreating, consent, presumes: false));

    [Theory]
    [InlineData("begun", "ours", "Unfinished")]
    [InlineData("begun", "other", "owned-by-other-stack")]
    [InlineData("begun", "unmarked", "take-over")]
    public void A_provider_that_adopts_already_gets_only_the_stacks_own_objects(string state, string owner, string expected) =>
        Assert.Equal(expected, Decide(state, owner, isCreating: null, consent: null, presumes: true));

    public void Dispose() => _rig.Dispose();

    private static DeploymentOwner? OwnerOf(string owner) => owner switch
    {
        "absent" => null,
        "ours" => new("project", "test", IsPulumi: true) { IsMarked = true },
        "rendered" => new("project", "test", IsPulumi: false) { IsMarked = true },
        "unmarked" => new("project", "test", IsPulumi: true),
        _ => new("project", "staging", IsPulumi: true) { IsMarked = true },
    };

    private string Decide(string state, string owner, bool? isCreating, string? consent, bool presumes)
    {
        var request = new PreflightRequest(new(RecordOwner.Pulumi, "project", "test"), [])
        {
            Memory = new([], []) { Begun = state == "begun" ? ["cache"] : [], HasEveryDeployment = state != "no outputs" },
            Confirmed = consent is null ? [] : new Dictionary<string, string> { ["cache"] = consent },
        };
        var spec = _rig.Plan().ToSpec();
        var record = new DeploymentRecord { Id = "1", Owner = request.Owner, Applied = spec, IsCreating = isCreating };
        var running = new RunningDeployment { Name = "cache", Topology = spec.Topology, Platform = spec.Platform, Shape = spec.Shape, Nodes = [] };
        var previous = new PreviousDeployment(record, Access: null) { Remembered = state == "remembered" ? running : null };
        var update = new DeploymentUpdate(request, spec, access: null, previous);
        var guard = new AdoptionGuard(request, update);
        if (presumes)
            guard.Presume();

        var result = guard.Check(OwnerOf(owner), record, "redis");
        var warning = result.Advice.FirstOrDefault()?.Message.Split('[')[^1].TrimEnd(']');
        return result.Errors.FirstOrDefault()?.Code ?? result.Unconfirmed.FirstOrDefault()?.Token ?? warning ?? $"{update.Adoption}";
    }
}
