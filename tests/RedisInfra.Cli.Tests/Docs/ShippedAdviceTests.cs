using RedisInfra.Cli.Tests.Commands;
using RedisInfra.Cli.Tests.Manifests;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>The stacks that we ship meet the rules of their environment, and get no warning and no note. <c>InitCommandTests</c> holds <c>init</c> to that.</summary>
public sealed class ShippedAdviceTests
{
    public static TheoryData<string> Files => StackGraphTests.Files;

    [Theory, MemberData(nameof(Files))]
    [Runs(Needs.Linux)] // some use the local platform
    public void A_shipped_stack_gets_no_advice(string file)
    {
        using var rig = new ProjectRig();
        var stack = Path.GetFileName(file).Split('.')[1];
        (rig["Pulumi.yaml"], rig[Path.GetFileName(file)]) = ("name: redisinfra\n", Repository.Read(file));

        var values = StackFile.Read(ProjectFile.Find(rig.PathOf("")), stack, [], decrypt: null).Values;

        Assert.Empty(StackConfig.Read(values, rig.PathOf(""), stack).Advice);
    }

    [Theory]
    [InlineData("Pulumi.prod.yaml")]
    [InlineData("Pulumi.staging.yaml")]
    [InlineData("Pulumi.azure.yaml")]
    [InlineData("templates/redisinfra/Pulumi.prod.yaml")]
    [InlineData("templates/redisinfra/Pulumi.staging.yaml")]
    [InlineData("templates/redisinfra/aks/Pulumi.staging.yaml")]
    public async Task A_shipped_stack_is_rendered_without_a_warning(string file)
    {
        using var rig = new RenderRig();

        Assert.Equal((0, ""), (await rig.RunAsync(Repository.ReadFilledIn(file)), rig.Error));
    }
}
