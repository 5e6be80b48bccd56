using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Backups;
using RedisInfra.Cli.Commands;
using RedisInfra.Cli.Rendering;
using RedisInfra.Cli.Tests.Commands;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Contract;

/// <summary>Programs that read our JSON keep working: fields keep their names and types, and enums keep their values.</summary>
[Runs(Needs.Linux)]
public sealed class JsonContractTests
{
    private static readonly string s_proofKey = new('k', 32);

    [Fact]
    public async Task The_fields_of_each_commands_output_stay()
    {
        using var rig = new CommandRig();
        var fields = new List<string>();
        async Task Record(string command, params string[] more)
        {
            await rig.RunAsync([command, "--json", .. more]);
            fields.AddRange(Fields(command, rig.Out));
        }

        rig.Probe = $"test -e {rig["file"]} || {{ echo missing; exit 1; }}";
        await Record("preview", "--plan", "plan.json");
        await Record("up");
        await Record("verify", "-");
        File.Delete(rig["file"]);
        await Record("drift");
        foreach (var status in FilledSample.AllOf<DeploymentStatus>())
        {
            rig.Status = status;
            await rig.RunAsync("status", "--json");
            fields.AddRange(FieldsAndEnums("status", rig.Out));
        }

        await Record("up", "--yes", "-c", "redisinfra:create=false");
        await Record("outputs");
        await Record("stacks");
        ContractSnapshot.Verify("json-commands", [.. fields, .. Fields("plan file", await File.ReadAllTextAsync(rig["plan.json"]))]);
    }

    [Fact]
    public void The_fields_of_planned_changes_stay() => ContractSnapshot.Verify("json-changes",
    [
        .. FilledSample.AllOf<ChangeImpact>().SelectMany(change => FieldsAndEnums("deployments", RunJson.Of([change]).ToJsonString())),
        .. FilledSample.AllOf<Operation>().SelectMany(operation =>
            FieldsAndEnums("plan", RunJson.Of(FilledSample.Text, new Plan([operation], ImmutableDictionary<ResourceKey, int>.Empty)).ToJsonString())),
    ]);

    [Fact]
    public void The_fields_of_reports_stay() => ContractSnapshot.Verify(
        "json-reports",
        from report in FilledSample.AllOf<VerificationReport>()
        from field in FieldsAndEnums("schema 2", report.ToJson())
        select field);

    [Fact]
    public void The_fields_of_a_diagnosis_stay() => ContractSnapshot.Verify(
        "json-diagnosis",
        FilledSample.AllOf<DiagnosisReport>().SelectMany(report => FieldsAndEnums("diagnose", DiagnoseCommand.ToJson(report))));

    [Fact]
    public void The_fields_of_targets_stay() =>
        ContractSnapshot.Verify("json-targets", FilledSample.AllOf<RunningDeployment>().SelectMany(target => FieldsAndEnums("target", target.ToJson())));

    [Fact]
    public async Task The_fields_of_backup_manifests_stay()
    {
        using var rig = Project();
        var manifest = FilledSample.AllOf<BackupManifest>().First() with { Stack = "local" };
        rig[$"backups/{manifest.Path}/manifest.json"] = JsonSerializer.Serialize(manifest, JsonSerializerOptions.Web);
        Assert.Equal(0, await rig.RunAsync("backups", "--json", "--from", "backups"));
        ContractSnapshot.Verify("json-backups", Fields("backups", rig.Out));
    }

    [Fact]
    public async Task The_fields_of_proofs_and_promotions_stay()
    {
        using var rig = Project();
        await GitRepository.CommitAsync(rig.PathOf(""));
        var sample = FilledSample.AllOf<Proof>().First();
        var signed = sample.Sign(ProofKey.Read(_ => s_proofKey));
        var ofCache = sample with { Settings = sample.Settings.Add("cache", sample.Settings[FilledSample.Text].Clear().Add("memory.limit", "64Mi")) };
        rig["proof.json"] = ofCache.Sign(ProofKey.Read(_ => s_proofKey));

        var exitCode = await rig.RunAsync("promote", "--json", "--from", "dev", "--to", "local", "--proof", "proof.json");
        ContractSnapshot.Verify("json-proofs", [.. Fields("proof file", signed), .. Fields("promote", rig.Out), $"promote (refused): exit code {exitCode}"]);
    }

    private static ProjectRig Project() => new()
    {
        ProofKey = s_proofKey,
        ["Pulumi.yaml"] = "name: redisinfra\n",
        ["Pulumi.local.yaml"] = "config: { redisinfra:deployments: { cache: { topology: { kind: standalone }, platform: { kind: local } } } }\n",
    };

    /// <summary>Lists each field with its type, and the format's version. Other values are left out, because they may be messages.</summary>
    private static IEnumerable<string> Fields(string document, string json) =>
        from field in JsonPaths.Of(JsonNode.Parse(json))
        where field.Value is not null
        select $"{document} {field.Path}: {(field.Path.Split('.')[^1] == "schema" ? field.Value.ToJsonString() : TypeOf(field.Value))}";

    /// <summary>Also lists enum values. In the JSON of a <see cref="FilledSample"/>, every lower-case word is one.</summary>
    private static IEnumerable<string> FieldsAndEnums(string document, string json) => Fields(document, json).Concat(
        from field in JsonPaths.Of(JsonNode.Parse(json))
        where field.Value?.GetValueKind() == JsonValueKind.String
        let word = field.Value!.ToString()
        where word is [>= 'a' and <= 'z', ..] && word.All(char.IsAsciiLetter)
        select $"{document} {field.Path}: may be {word}");

    private static string TypeOf(JsonNode value) =>
        value.GetValueKind() is JsonValueKind.True or JsonValueKind.False ? "boolean" : value.GetValueKind().ToString().ToLowerInvariant();
}
