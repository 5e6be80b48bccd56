using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations.Tests;

/// <summary>A new name is refused wherever the deployment would start empty under it.</summary>
public sealed class RenameTests : IDisposable
{
    private readonly PreflightRig _rig = new();

    [Theory]
    [InlineData("docker", "test/cache", "store", "test", "test/store", "deployment-renamed")]
    [InlineData("docker", "test/cache", "cache", "dev", "dev/cache", "stack-renamed")]
    [InlineData("kubernetes", "cache", "store", "test", "store", "deployment-renamed")]
    [InlineData("kubernetes", "cache", "cache", "dev", "cache", null)]
    [InlineData("azure-cache", "cache-1a", "cache", "dev", "cache-2b", "stack-renamed")]
    [InlineData("azure-cache", "cache-1a", "store", "dev", "cache-1a", null)]
    public void A_rename_is_refused_if_it_changes_the_name_of_the_data(string platform, string dataName, string name, string stack, string nextDataName, string? code)
    {
        var next = Plan(name, port: 6379) with { Platform = platform, DataName = nextDataName };

        var errors = RenameRules.Validate(new("cache", "test", platform, dataName), next, new(RecordOwner.Pulumi, "project", stack));

        Assert.Equal(code, errors.SingleOrDefault()?.Code);
    }

    [Theory]
    [InlineData("a:7000", "b:7000", "b")]
    [InlineData("a:7000 b:7100", "a:7100 b:7000", "a b")]
    [InlineData("a:7000", "b:7100", "")]
    [InlineData("a:7000", "a:7000 b:7000", "")]
    [InlineData("a:7000 b:7000", "b:7000", "")]
    [InlineData("a:7000 b:7100", "a:7100 b:7200", "")]
    public void A_stack_file_may_not_rename_a_deployment_or_swap_two_names(string before, string after, string refused)
    {
        static Dictionary<string, DeploymentSpec> Specs(string text) => text.Split(' ').Select(each => each.Split(':'))
            .ToDictionary(parts => parts[0], parts => Plan(parts[0], int.Parse(parts[1], CultureInfo.InvariantCulture)).ToSpec());
        var (previous, next) = (Specs(before), Specs(after));

        var errors = RenameRules.Validate([.. previous.Keys.Union(next.Keys).Select(name => (previous.GetValueOrDefault(name), next.GetValueOrDefault(name)))]);

        Assert.Equal(refused, string.Join(' ', errors.Select(error => error.Path)));
    }

    [Fact]
    public async Task A_project_with_a_new_state_may_not_take_over_the_nodes_of_another()
    {
        await _rig.Deploy(_rig.Plan());
        (_rig.Project, _rig.Memory) = ("renamed", new([], []));

        Assert.Equal("owned-by-other-project", (await _rig.Check(_rig.Plan())).Errors.Single().Code);
    }

    [Fact, Runs(Needs.Linux)] // it uses the local platform
    public void A_command_notices_that_the_folder_of_a_users_own_program_was_moved()
    {
        var next = Plan("cache", port: 6379);
        var (before, now) = (Path.Combine(_rig.Root, "before"), Path.Combine(_rig.Root, "now"));
        Directory.CreateDirectory($"{now}/.redisinfra/nodes/test/cache");
        var running = new RunningDeployment
        {
            Name = "cache",
            Topology = "standalone",
            Platform = "local",
            Shape = next.Plan.Shape,
            Nodes = [RunningNode.Of(next.Plan.Nodes[0], control: null) with { Data = $"{before}/.redisinfra/nodes/test/cache/cache-node-0/data" }],
        };

        Assert.Equal("project-moved", FolderChange.Find(running, settings: null, now)?.Refuse(new(RecordOwner.Pulumi, "project", "test")).Code);
    }

    public void Dispose() => _rig.Dispose();

    private static PlannedDeployment Plan(string name, int port)
    {
        var (topology, settings) = (new StandaloneTopology(), new RedisSettings { Networking = new() { Port = port } });
        return new("local", topology, settings, topology.Plan(name, settings, new SharedHostAddressing("127.0.0.1", topology, settings)));
    }
}
