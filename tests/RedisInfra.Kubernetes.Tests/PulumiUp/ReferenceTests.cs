using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A component whose namespace and Secret are other resources' outputs, under the real Pulumi engine.</summary>
public sealed class ReferenceTests
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task One_update_creates_a_namespace_a_Secret_Redis_and_an_application_and_the_guards_still_run()
    {
        await using var data = await PulumiDeployment.CreateAsync(program: Repository.BuildOf("tests/RedisInfra.PulumiSample"));
        var pulumi = data.Pulumi;
        data.WriteStack(Stack());
        var previewed = JsonNode.Parse((await pulumi.Succeeds("preview", "--json")).Output)!["steps"]!.AsArray();
        Assert.DoesNotContain(previewed, step => step!.ToJsonString().Contains("unknown-until-update", StringComparison.Ordinal));

        await pulumi.Up();

        var created = (await pulumi.Resources()).Select(resource => (string)resource["urn"]!).Where(IsOfProgram).Order();
        Assert.Equal(created, previewed.Select(step => (string)step!["urn"]!).Where(IsOfProgram).Order());
        var outputs = await pulumi.Outputs();
        var ns = (string)outputs["namespace"]!;
        var stored = await data.Namespace.KubectlAsync(
            "exec", $"--namespace={ns}", "data-node-0", "--", "env", $"REDISCLI_AUTH={outputs["password"]}", "redis-cli", "GET", "order");
        Assert.Equal("1", stored.Trim());
        await pulumi.Up("--expect-no-changes");

        // A preview that does not know the namespace plans no change of a child, and still finds the deployment.
        data.WriteStack(Stack("unknown: true"));
        var assumed = JsonNode.Parse((await pulumi.Succeeds("preview", "--json")).Output)!;
        Assert.Contains("[reference-assumed]", assumed["diagnostics"]!.ToJsonString());
        Assert.DoesNotContain(assumed["steps"]!.AsArray(), step => (string)step!["op"]! != "same" && (bool?)step["newState"]?["custom"] != false);
        data.WriteStack(Stack("unknown: true", "topology: cluster"));
        Assert.Contains("[confirmation-required]", (await pulumi.Fails("preview")).Output);

        // Pulumi prints an error when it happens, and again under Diagnostics.
        var refusal = (await data.UpFailsAsync(Stack("topology: cluster"))).Output;
        Assert.Single(refusal.Split("Diagnostics:")[^1].Split('\n'), line => line.Contains("[confirmation-required]", StringComparison.Ordinal));
        Assert.DoesNotContain("   at ", refusal);
        Assert.DoesNotContain("shard", await data.Namespace.KubectlAsync("get", "statefulsets", $"--namespace={ns}"));

        data.WriteStack(Stack());
        var log = (await pulumi.Destroy()).Output.Split('\n').ToList();
        int LineOf(string resource, string step) => log.IndexOf(log.First(line => line.Contains($"{resource} {step}", StringComparison.Ordinal)));
        Assert.True(LineOf(":Job application", "deleted") < LineOf(":StatefulSet data-node", "deleting"), string.Join('\n', log));
        Assert.True(LineOf(":StatefulSet data-node", "deleted") < LineOf(":Secret passwords", "deleting"), string.Join('\n', log));
        Assert.True(LineOf(":Secret passwords", "deleted") < LineOf(":Namespace shop", "deleting"), string.Join('\n', log));
        Assert.DoesNotContain(ns, await data.Namespace.KubectlAsync("get", "namespaces"));
    }

    // A preview does not list default providers.
    private static bool IsOfProgram(string urn) => !urn.Split("::")[^1].StartsWith("default", StringComparison.Ordinal);

    private static string Stack(params string[] settings) =>
        string.Join("\n  redisinfra:", ["config:", "scenario: references", "namespace: $NAMESPACE", $"image: {TestImage.Name}", .. settings]);
}
