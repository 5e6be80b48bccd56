using System.Text.Json.Nodes;

namespace RedisInfra.Operations.Tests;

/// <summary>Which differences between a declared Kubernetes object and the live one are reported.</summary>
public sealed class ObjectComparerTests
{
    private const string Planned = """{ "replicas": 3, "paused": false, "containers": [{ "name": "redis", "image": "redis:8", "resources": { "limits": { "memory": "1024Mi" } } }] }""";
    private const string Container = """{ "name": "redis", "image": "redis:8", "resources": { "limits": { "memory": "1Gi" } } }""";

    [Fact]
    public void Defaults_omitted_values_and_shortened_quantities_are_no_difference() =>
        Assert.Empty(
            Compare($$"""{ "replicas": 3, "revisionHistoryLimit": 10, "containers": [{{Container}}] }""", edited: """{ "f:replicas": {} }"""));

    [Theory]
    [InlineData($$"""{ "replicas": 2, "containers": [{{Container}}] }""", """{ "f:replicas": {} }""", "Edited", "spec.replicas is 2, planned 3, by editor")]
    [InlineData($$"""{ "replicas": 2, "containers": [{{Container}}] }""", """{ "f:other": {} }""", "NotApplied", "spec.replicas is 2, planned 3")]
    [InlineData($$"""{ "containers": [{{Container}}] }""", """{ "f:other": {} }""", "Missing", "spec.replicas")]
    [InlineData($$"""{ "replicas": 3, "added": 1, "containers": [{{Container}}] }""", """{ "f:added": {} }""", "Edited", "spec.added")]
    [InlineData($$"""{ "replicas": 3, "containers": [{{Container}}, { "name": "x" }] }""", """{ "f:containers": { "k:{\"name\":\"x\"}": {} } }""", "Edited", "spec.containers has 2")]
    [InlineData(
        """{ "replicas": 3, "containers": [{ "name": "redis", "image": "redis:7", "resources": { "limits": { "memory": "1Gi" } } }] }""",
        """{ "f:containers": { "k:{\"name\":\"redis\"}": { "f:image": {} } } }""",
        "Edited",
        "spec.containers[0].image is redis:7")]
    public void The_field_manager_distinguishes_a_manual_edit_from_an_unapplied_change(string live, string edited, string cause, string text)
    {
        var difference = Assert.Single(Compare(live, edited));

        Assert.Equal(cause, difference.Cause.ToString());
        Assert.StartsWith($"StatefulSet data: {text}", difference.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_teams_description_of_the_deployment_must_exist_but_may_have_another_CA()
    {
        static JsonObject Secret(string annotation, string text) =>
            JsonNode.Parse($$"""{ "kind": "Secret", "metadata": { "name": "data-team-orders", "annotations": { "{{annotation}}": "{{text}}" } } }""")!.AsObject();

        var planned = Secret(KubernetesLayout.TeamAccessAnnotation, "without the CA");

        Assert.Empty(ObjectComparer.Compare(planned, Secret(KubernetesLayout.TeamAccessAnnotation, "with the CA")));
        Assert.Single(ObjectComparer.Compare(planned, Secret("other", "")));
    }

    private static IEnumerable<ObjectDifference> Compare(string live, string edited) => ObjectComparer.Compare(
        JsonNode.Parse($$"""{ "kind": "StatefulSet", "metadata": { "name": "data" }, "spec": {{Planned}} }""")!.AsObject(),
        JsonNode.Parse($$"""
            { "kind": "StatefulSet", "spec": {{live}}, "metadata": { "name": "data", "managedFields": [
              { "manager": "deployer", "fieldsV1": { "f:metadata": { "f:labels": { "f:app.kubernetes.io/managed-by": {} } }, "f:spec": { "f:replicas": {} } } },
              { "manager": "editor", "fieldsV1": { "f:spec": {{edited}} } } ] } }
            """)!.AsObject());
}
