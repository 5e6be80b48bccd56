using System.Text.Json.Nodes;
using static RedisInfra.Cli.Tests.Manifests.ArmTemplateReader;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>Type-checks the ARM templates against Azure's resource types.</summary>
/// <remarks>Isolated, because Bicep would download the index of its public modules.</remarks>
[Runs(Needs.Isolation)]
public sealed class BicepTests : IDisposable
{
    private static readonly int s_deployments = TestRun.Includes(Tier.Thorough) ? 200 : 40;

    private readonly RenderRig _rig = new();
    private readonly Scratch _scratch = new();

    [Fact, Runs(Tier.Ci, Needs.LinuxX64)]
    public async Task Every_sample_template_passes_the_Bicep_type_check()
    {
        var all = new JsonObject { ["parameters"] = new JsonObject(), ["resources"] = new JsonArray() };
        foreach (var stack in ArmStacks.All.Where(s => s != "brackets"))
            Add(await _rig.TemplateAsync(ArmStacks.Of(stack)), all);
        await AssertValidAsync(all);
    }

    [Fact, Runs(Tier.Ci, Needs.LinuxX64)]
    public async Task Random_deployments_pass_the_Bicep_type_check() => await AssertValidAsync(await RandomArmTemplate.TemplateAsync(s_deployments));

    [Fact, Runs(Tier.Ci, Needs.LinuxX64)]
    public async Task Bicep_detects_unknown_mistyped_and_missing_properties()
    {
        var template = await _rig.TemplateAsync(ArmStacks.Of("azure"));
        var service = Resources(template).Single(r => TypeOf(r) == "Microsoft.Cache/redisEnterprise");
        service["properties"]!["minimumTlsVersionn"] = "1.2";
        service["sku"]!["name"] = 2;
        ((JsonObject)service["properties"]!).Remove("publicNetworkAccess");
        var diagnostics = await new Bicep(_scratch).DiagnosticsAsync(template);
        Assert.Contains(diagnostics, c => c.Contains("BCP037", StringComparison.Ordinal) && c.Contains("minimumTlsVersionn", StringComparison.Ordinal));
        Assert.Contains(diagnostics, c => c.Contains("BCP036", StringComparison.Ordinal) && c.Contains("\"2\"", StringComparison.Ordinal));
        Assert.Contains(diagnostics, c => c.Contains("BCP035", StringComparison.Ordinal) && c.Contains("publicNetworkAccess", StringComparison.Ordinal));
    }

    [Fact, Runs(Tier.Ci, Needs.LinuxX64)]
    public async Task Bracketed_user_text_is_not_evaluated()
    {
        var tagged = (await new Bicep(_scratch).ResourcesAsync(await _rig.TemplateAsync(ArmStacks.Brackets))).Where(r => r["tags"] is not null).ToList();
        Assert.True(tagged.Count > 3);
        Assert.All(tagged, r =>
        {
            Assert.Equal("[resourceGroup().id]", (string?)r["tags"]!["[all]"]);
            Assert.Equal("[half", (string?)r["tags"]!["half"]);
            Assert.Equal("[[twice]", (string?)r["tags"]!["twice"]);
            Assert.Equal("[a] b [c]", (string?)r["tags"]!["inner"]);
        });
    }

    public void Dispose()
    {
        _rig.Dispose();
        _scratch.Dispose();
    }

    private async Task AssertValidAsync(JsonObject template)
    {
        var bicep = new Bicep(_scratch);
        var diagnostics = await bicep.DiagnosticsAsync(template);
        Assert.True(diagnostics.Count == 0, string.Join('\n', diagnostics));
        Assert.Equal(Resources(template).Count(), (await bicep.ResourcesAsync(template)).Count);
    }

    private static void Add(JsonObject template, JsonObject all)
    {
        all["$schema"] = template["$schema"]!.DeepClone();
        all["contentVersion"] = template["contentVersion"]!.DeepClone();
        foreach (var (name, parameter) in (JsonObject)template["parameters"]!)
            all["parameters"]![name] = parameter!.DeepClone();
        foreach (var resource in (JsonArray)template["resources"]!)
            ((JsonArray)all["resources"]!).Add(resource!.DeepClone());
    }
}
