using RedisInfra.Stacks;
using RedisInfra.Stacks.Tests;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary><c>redisinfra init</c> writes a valid stack file from options or prompts.</summary>
public sealed class InitCommandTests : IDisposable
{
    private readonly ProjectRig _rig = new();

    public void Dispose() => _rig.Dispose();

    public static IEnumerable<object[]> Stacks { get; } =
        from platform in Platforms.All.Select(p => p.Kind).Where(kind => kind != "azure-cache")
        from topology in (string[])["standalone", "replication", "sentinel", "cluster"]
        where topology != "sentinel" || !platform.StartsWith("azure", StringComparison.Ordinal)
        from name in (string[])["dev", "staging", "prod"]
        where topology != "standalone" || name != "prod"
        select new object[] { name, platform, topology };

    [Theory]
    [MemberData(nameof(Stacks))]
    public async Task Init_writes_a_valid_commented_stack_file(string name, string platform, string topology)
    {
        Assert.Equal((0, ""), (await _rig.RunAsync("init", "--stack", name, "--platform", platform, "--topology", topology, "--memory", "256Mi"), _rig.Error));
        Assert.Equal("", StackSchemaValidator.ErrorsOf(YamlFile.Read(_rig.PathOf($"Pulumi.{name}.yaml"))));
        var config = StackDefinition.Redis.Read(StackFile.Read(ProjectFile.Find(_rig.PathOf("")), name, [], decrypt: null).Values, _rig.PathOf(""), name);
        var deployment = config.Deployments.Single();
        Assert.Equal(topology, deployment.Topology.Kind);
        Assert.Empty(config.Advice);
        Assert.Equal(name == "prod" && !platform.StartsWith("azure", StringComparison.Ordinal), deployment.Settings.Backup.Schedule is not null);
        Assert.True(_rig[$"Pulumi.{name}.yaml"].Split('\n').Count(line => line.Contains("# ", StringComparison.Ordinal)) > 5);
        var requiresZones = _rig[$"Pulumi.{name}.yaml"].Contains("zoneSpread: required", StringComparison.Ordinal);
        Assert.Equal(name == "prod" && platform == "kubernetes", requiresZones);
    }

    [Fact]
    public async Task A_Kubernetes_stack_says_that_applications_are_blocked_and_shows_the_edit_that_admits_one()
    {
        Assert.Equal(0, await _rig.RunAsync("init", "--stack", "shop", "--platform", "kubernetes"));
        MessageAssert.Contains("NetworkPolicy ... auth.users.USER.namespaces", _rig.Out);

        await File.WriteAllTextAsync(_rig.PathOf("Pulumi.shop.yaml"), _rig["Pulumi.shop.yaml"].Replace("# auth:", "auth:", StringComparison.Ordinal));
        var config = StackDefinition.Redis.Read(StackFile.Read(ProjectFile.Find(_rig.PathOf("")), "shop", [], decrypt: null).Values, _rig.PathOf(""), "shop");
        Assert.Equal("shop", Assert.Single(config.Deployments.Single().Settings.Auth.Users["shop"].Namespaces));
    }

    [Fact]
    public async Task Two_projects_get_different_names_for_their_Azure_services()
    {
        var names = new List<string>();
        for (var project = 0; project < 2; project++)
        {
            Assert.Equal(0, await _rig.RunAsync("init", "--stack", "prod", "--platform", "azure-managed-redis"));
            names.Add(_rig["Pulumi.prod.yaml"].Split("platform: { name: ")[1]);
            File.Delete(_rig.PathOf("Pulumi.prod.yaml"));
        }

        Assert.Distinct(names);
    }

    [Fact]
    public async Task Init_repeats_each_question_until_the_answer_is_valid()
    {
        _rig.Answers = new(["test", "dokcer", "docker", "", "1Gi"]);
        Assert.Equal(0, await _rig.RunAsync("init"));
        Assert.Contains("`docker`", _rig.Out, StringComparison.Ordinal);
        MessageAssert.Contains("redisinfra up --stack test", _rig.Out);
        Assert.Contains("platform: { kind: docker }", _rig["Pulumi.test.yaml"], StringComparison.Ordinal);
        Assert.Contains("limit: 1Gi", _rig["Pulumi.test.yaml"], StringComparison.Ordinal);
        Assert.Contains("kind: sentinel", _rig["Pulumi.test.yaml"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Init_neither_overwrites_a_stack_nor_writes_an_invalid_one()
    {
        Assert.Equal(0, await _rig.RunAsync("init"));
        Assert.Equal(2, await _rig.RunAsync("init"));
        Assert.Contains("[stack-exists]", _rig.Error, StringComparison.Ordinal);
        Assert.Equal(2, await _rig.RunAsync("init", "--stack", "prod", "--topology", "standalone"));
        MessageAssert.Contains("topology: standalone: ... [production-rule]", _rig.Error);
        Assert.Equal(2, await _rig.RunAsync("init", "--stack", "a/b"));
        Assert.Equal(["Pulumi.local.yaml", "Pulumi.yaml", "redisinfra.schema.json"], Directory.EnumerateFiles(_rig.PathOf("")).Select(Path.GetFileName).Order(StringComparer.Ordinal));
    }
}
