namespace RedisInfra.EndToEnd.Tests;

/// <summary>The other tests rely on warm.sh to keep their commands apart.</summary>
public sealed class WarmStartTests
{
    private const string Setting = "deployments.cache.topology.kind";

    // Without namespaces, the other tests' processes are in the same pool. A variable of the runtime keeps these apart.
    private readonly string _mark = $"DOTNET_MARK_{Guid.NewGuid():N}";

    [Fact]
    public async Task Commands_share_a_process_but_not_their_directory_variables_or_output()
    {
        await using var first = Project("{ kind: standalone }");
        await using var second = Project("{ kind: cluster }");
        first.Variables["GITHUB_ACTIONS"] = "true";

        var annotated = await first.Run("preview", "--config", $"{Setting}=two words");
        var plain = await second.Run("preview", "--config", $"{Setting}=two words");
        var read = await second.Run("config", "get", Setting);

        Assert.Equal((2, 2), (annotated.ExitCode, plain.ExitCode));
        Assert.Contains("::error", $"{annotated}", StringComparison.Ordinal);
        Assert.DoesNotContain("::error", $"{plain}", StringComparison.Ordinal);
        Assert.Contains("two words", plain.Error, StringComparison.Ordinal);
        Assert.Equal(new(0, "cluster\n", ""), read);
        Assert.Single(Hosts());
    }

    [Fact]
    public async Task A_setting_of_the_runtime_gets_a_process_of_its_own()
    {
        await using var project = Project("{ kind: standalone }");
        await project.Succeeds("config", "get", Setting);

        project.Variables["DOTNET_GCHeapHardLimit"] = "0xC000000";
        await project.Succeeds("config", "get", Setting);

        Assert.Equal(2, Hosts().Count());
    }

    private TestProject Project(string topology) => new(LocalStacks.Cache(topology, "")) { Variables = { [_mark] = "true" } };

    private IEnumerable<int> Hosts() =>
        from id in TestProject.ProcessesNaming(TestProject.DefaultCli).Keys
        where TestProject.ReadProc(id, "cmdline") == $"dotnet\0{TestProject.DefaultCli}\0"
        where TestProject.ReadProc(id, "environ").Contains(_mark, StringComparison.Ordinal)
        select id;
}
