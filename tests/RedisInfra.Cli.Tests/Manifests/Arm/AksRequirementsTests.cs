using RedisInfra.Components;
using RedisInfra.Stacks;
using static RedisInfra.Cli.Tests.Manifests.ArmTemplateReader;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>The quota, roles and resource providers that a new AKS cluster asks for.</summary>
public sealed class AksRequirementsTests : IDisposable
{
    private readonly RenderRig _rig = new();

    [Fact]
    public void The_docs_state_what_the_prod_stack_needs()
    {
        var note = NoteOf("prod");

        Assert.Contains(note[note.IndexOf("the new cluster", StringComparison.Ordinal)..note.IndexOf(" See `", StringComparison.Ordinal)], Unwrapped("docs/how-to/aks.md"));
        var atFirst = note.Split(" at first")[0].Split(": ")[^1];
        Assert.Contains($" {atFirst}", Unwrapped("Pulumi.prod.yaml"));
    }

    [Theory]
    [InlineData("prod", "Contributor on the subscription")]
    [InlineData("nodes", "User Access Administrator on the subnet ... workspace ... adminGroups")]
    public async Task The_note_names_the_roles_and_the_provider_of_every_resource(string stack, string roles)
    {
        var types = Resources(await _rig.TemplateAsync(ArmStacks.Of(stack))).Select(resource => TypeOf(resource).Split('/')[0]);

        // Every subscription has these two.
        var providers = types.Except(["Microsoft.Resources", "Microsoft.Authorization"], StringComparer.Ordinal);
        MessageAssert.Contains($"{roles} ... {string.Join(" ... ", providers)}", NoteOf(stack));
    }

    [Theory]
    [InlineData("Standard_E16ds_v5", (3 * 2) + (4 * 16), (7 * 2) + (7 * 16))]
    [InlineData("standard_e8-4ds_v5", (3 * 2) + (4 * 8), (7 * 2) + (7 * 8))]
    [InlineData("Standard_D3_v2", null, null)]
    public void The_quota_follows_the_pools_and_is_never_guessed(string size, int? initial, int? peak)
    {
        var requirements = new AksRequirements(new() { Location = "westeurope", User = new() { VmSize = size, Min = 4, Max = 6 } });

        Assert.Equal((initial, peak), (requirements.InitialVCpus, requirements.PeakVCpus));
        MessageAssert.Contains($"4 to 7 nodes of {size}", requirements.ToAdvice("aks").Message);
    }

    public void Dispose() => _rig.Dispose();

    private static string Unwrapped(string file) => Repository.Read(file).Replace('\n', ' ');

    private static string NoteOf(string stack)
    {
        using var scratch = new Scratch();
        var config = YamlFile.Read(scratch.Write("stack.yaml", ArmStacks.Of(stack)))["config"]!.AsObject();
        var values = config.ToDictionary(entry => entry.Key, entry => entry.Value!.ToJsonString(), StringComparer.Ordinal);
        return new AksRequirements(StackConfig.Read(values, scratch.Path, stack).Cluster.Aks!).ToAdvice("aks").Message;
    }
}
