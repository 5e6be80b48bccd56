using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi.Testing;
using RedisInfra.Engine.Core;

namespace RedisInfra.Engine.Manifests.Arm;

/// <summary>Renders the stack's Azure resources as an ARM template for <c>az deployment sub</c>.</summary>
internal sealed class ArmWriter : PackageWriter
{
    /// <summary>The template's path. It is in a subdirectory, because kubectl would apply a JSON file beside the manifests.</summary>
    public const string File = "azure/template.json";

    /// <summary>The parameter file's path. It is only written with <c>--with-secrets</c>.</summary>
    public const string ParametersFile = "azure/parameters.json";

    private static readonly JsonSerializerOptions s_json = new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public override string Package => "azure-native";

    public override OperationResult PredictResult(RecordedResource resource)
    {
        var outputs = (JsonObject)resource.Inputs.DeepClone();
        if (ArmResource.Of(resource) is { Names: { } names })
            outputs["name"] = names[names.Count - 1];
        outputs["principalId"] = ArmToken.Property(resource.Key, "principalId");
        return new(ArmToken.Id(resource.Key), outputs);
    }

    /// <exception cref="InvalidOperationException">The call looks up a resource. Rendering does not contact Azure, so every lookup reports that nothing was found.</exception>
    public override JsonObject? Answer(MockCallArgs call) => call.Token!.Split(':')[^1] switch
    {
        "listManagedClusterUserCredentials" => new JsonObject
        {
            ["kubeconfigs"] = new JsonArray(new JsonObject { ["name"] = "clusterUser", ["value"] = "" }),
        },
        "getClientConfig" => new JsonObject
        {
            ["objectId"] = ArmToken.Of("deployer().objectId"),
            ["subscriptionId"] = ArmToken.Of("subscription().subscriptionId"),
        },
        var function when function.StartsWith("get", StringComparison.Ordinal) =>
            throw new InvalidOperationException($"Code=\"ResourceNotFound\": {function} is not called while rendering"),
        _ => null,
    };

    public override RenderResult Write(IReadOnlyCollection<RecordedResource> resources, bool withSecrets)
    {
        // Leave out a rule group whose rules are unknown. Without secrets there are no certificates, so the alert on their expiry has no expression.
        var incomplete = resources
            .Where(r => r.Key.Type.EndsWith(":PrometheusRuleGroup", StringComparison.Ordinal))
            .Where(r => r.Inputs["rules"] is not JsonArray { Count: > 0 })
            .ToList();
        var mapped = resources.Except(incomplete).Select(r => ArmResource.Of(ArmAccessKeys.WithValue(r, resources))).OfType<ArmResource>().ToList();
        if (mapped.Count == 0)
            return new([], []);

        var template = new ArmTemplate(mapped);
        List<RenderedFile> files = [new RenderedFile(File, Serialize(template.ToJson()))];
        List<string> notes =
        [
            $"{File}: preview it with `az deployment sub what-if --location REGION --template-file {File}`, then deploy it with `create`. "
            + "Unlike `pulumi up`, a template cannot refuse changes that delete data",
        ];
        if (incomplete.Count > 0)
            notes.Add("left out: the alerts on certificates; --with-secrets writes them");
        if (template.Secrets.Count > 0)
        {
            if (withSecrets)
                files.Add(new RenderedFile(ParametersFile, Serialize(ParametersOf(template)), Secret: true));
            else
                notes.Add($"left out: the parameters {string.Join(", ", template.Secrets.Keys)}; --with-secrets writes them to {ParametersFile}");
        }

        return new([.. files], [.. notes]);
    }

    private static JsonObject ParametersOf(ArmTemplate template) => new()
    {
        ["$schema"] = "https://schema.management.azure.com/schemas/2019-04-01/deploymentParameters.json#",
        ["contentVersion"] = "1.0.0.0",
        ["parameters"] = new JsonObject(template.Secrets.Select(s => KeyValuePair.Create(s.Key, (JsonNode?)new JsonObject { ["value"] = s.Value }))),
    };

    private static string Serialize(JsonObject document) => document.ToJsonString(s_json) + "\n";
}
