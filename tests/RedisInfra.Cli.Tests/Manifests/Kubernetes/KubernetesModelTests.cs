using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>Every manifest is read back by the API's own models, strictly.</summary>
public sealed class KubernetesModelTests : IDisposable
{
    private const int Deployments = 40;

    private readonly RenderRig _rig = new();

    public static TheoryData<string> Stacks => ["staging", "prod", "matrix", "random"];

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Stacks))]
    public async Task Every_manifest_passes_API_validation(string stack)
    {
        var file = stack switch
        {
            "matrix" => KubernetesStacks.Matrix,
            "random" => KubernetesStacks.Random(Environment.TickCount, Deployments),
            _ => RenderRig.StackFile(stack),
        };
        Assert.True(await _rig.RunAsync(file, "--with-secrets") == 0, $"{_rig.Error}\n{file}");
        var manifests = Directory.GetFiles(_rig["."], "*.yaml").Order(StringComparer.Ordinal).ToList();
        Assert.True(manifests.Count > 10);
        var errors = manifests.SelectMany(m => ValidationErrors(YamlFile.Read(m)).Select(c => $"{Path.GetFileName(m)}: {c}")).ToList();
        Assert.True(errors.Count == 0, $"{string.Join('\n', errors)}\n{file}");
    }

    [Theory]
    [InlineData("spec.replica", "1", "could not be mapped")]
    [InlineData("spec.replicas", "\"1\"", "could not be converted")]
    [InlineData("spec.template.spec.containers.0.resources.limits.memory", "\"64Mb\"", "quantity")]
    [InlineData("spec.template.spec.containers.0.name", "null", "name")]
    [InlineData("spec.template.spec.containers.0.ports.0.containerPort", "null", "port")]
    [InlineData("metadata.labels.team", "\"a b\"", "label team")]
    [InlineData("metadata.name", "\"Redis\"", "metadata.name")]
    public async Task An_invalid_manifest_is_detected(string path, string value, string expected)
    {
        Assert.True(await _rig.RunAsync(RenderRig.StackFile("staging")) == 0, _rig.Error);
        var manifest = YamlFile.Read(Directory.GetFiles(_rig["."], "*-statefulset-*.yaml").Order(StringComparer.Ordinal).First());
        Change(manifest, path, value);
        Assert.Contains(ValidationErrors(manifest), c => c.Contains(expected, StringComparison.Ordinal));
    }

    [Theory, Runs(Tier.Ci)]
    [InlineData("spec.groups.0.rules.0.for", "\"5 minutes\"", "isn't")]
    [InlineData("spec.groups.0.rules.0.expr", "null", "has no expr")]
    [InlineData("spec.groups.0.rules.0.severity", "\"page\"", "can't have")]
    public async Task An_invalid_PrometheusRule_is_detected(string path, string value, string expected)
    {
        Assert.True(await _rig.RunAsync(KubernetesStacks.Matrix, "--with-secrets") == 0, _rig.Error);
        var manifest = Directory.GetFiles(_rig["."], "*.yaml").Select(YamlFile.Read).First(m => (string?)m["kind"] == "PrometheusRule");
        Assert.Empty(ValidationErrors(manifest));
        Change(manifest, path, value);
        Assert.Contains(ValidationErrors(manifest), c => c.Contains(expected, StringComparison.Ordinal));
    }

    public void Dispose() => _rig.Dispose();

    private static void Change(JsonObject manifest, string path, string value)
    {
        var steps = path.Split('.');
        var place = steps[..^1].Aggregate((JsonNode)manifest, (node, step) => int.TryParse(step, out var i) ? node[i]! : node[step]!);
        if (value == "null")
            ((JsonObject)place).Remove(steps[^1]);
        else
            place[steps[^1]] = JsonNode.Parse(value);
    }

    private static List<string> ValidationErrors(JsonObject manifest)
    {
        try
        {
            if (CustomKinds.Has(manifest))
                return [.. CustomKinds.ValidationErrors(manifest)];
            return [.. KubernetesModels.Read(manifest).SelectMany(v => KubernetesPatterns.ValidationErrors(v.Path, v.Value))];
        }
        catch (Exception e) when (e is JsonException or ArgumentException)
        {
            return [e.Message];
        }
    }
}
