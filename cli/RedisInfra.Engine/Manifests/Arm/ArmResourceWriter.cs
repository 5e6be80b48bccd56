using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Engine.State;

namespace RedisInfra.Engine.Manifests.Arm;

/// <summary>Writes the resources of one nested deployment.</summary>
/// <param name="members">The resources of that deployment.</param>
/// <param name="all">Every resource of the template, by key.</param>
/// <remarks>A method with a <c>dependsOn</c> parameter adds each resource of this deployment that it refers to.</remarks>
internal sealed class ArmResourceWriter(
    ArmDeploymentLayout layout, ArmNestedDeployment deployment, ImmutableArray<ArmResource> members, ImmutableDictionary<ResourceKey, ArmResource> all)
{
    /// <summary>The parameter that passes the template's subscription to a nested deployment in another subscription.</summary>
    public const string OwnSubscription = "subscription";

    private const string Assignments = "/accessPolicyAssignments";
    private const string Cache = "Microsoft.Cache/redis";

    private static readonly string[] s_roleAssignmentInputs = ["scope", "principalId", "roleDefinitionId"];

    /// <summary>Values that are secret, by parameter.</summary>
    public SortedDictionary<string, string> Secrets { get; } = new(StringComparer.Ordinal);

    public JsonNode Write(ArmResource resource)
    {
        var dependsOn = new SortedSet<string>(StringComparer.Ordinal);
        var properties = new JsonObject();
        var written = new JsonObject
        {
            ["type"] = resource.Type.Type,
            ["apiVersion"] = resource.Type.ApiVersion,
            ["name"] = NameOf(resource, dependsOn),
        };
        foreach (var (key, value) in resource.Inputs)
        {
            if (key == resource.Type.Scope || key == "resourceGroupName" || resource.Type.Names.Contains(key, StringComparer.Ordinal))
                continue;
            var container = resource.Type.Top.Contains(key, StringComparer.Ordinal) ? written : properties;
            container[key] = key == "identity"
                ? Identity(value!, resource, dependsOn)
                : ToTemplateValue(value, $"{resource.Recorded.Key.Name}-{key}", dependsOn);
        }

        if (resource.Type.Scope is { } scope)
            written["scope"] = ScopeOf((string)resource.Inputs[scope]!, dependsOn);
        resource.Type.Adapt?.Invoke(properties);
        if (properties.Count > 0)
            written["properties"] = properties;
        dependsOn.UnionWith(OrderingDependencies(resource));
        if (dependsOn.Count > 0)
            written["dependsOn"] = new JsonArray([.. dependsOn.Select(id => (JsonNode)id)]);
        return written;
    }

    private JsonNode NameOf(ArmResource resource, SortedSet<string> dependsOn)
    {
        if (resource.Names is { } names)
            return ArmText.Literal(string.Join('/', names));

        // A role assignment's name is a GUID, derived from its scope, principal and role.
        var arguments = new List<string>();
        foreach (var input in s_roleAssignmentInputs)
        {
            var parts = ArmToken.Split((string)resource.Inputs[input]!).ToList();
            arguments.Add(parts is [{ Property: "principalId", Key: var key }] ? IdOf(all[key], dependsOn) : ExpressionOf(parts, dependsOn));
        }

        return $"[guid({string.Join(", ", arguments)})]";
    }

    private JsonNode ScopeOf(string target, SortedSet<string> dependsOn) =>
        ArmToken.Split(target).ToList() is [{ Property: "id", Key: var key }]
            ? $"[{IdOf(all[key], dependsOn)}]"
            : ArmText.Literal(string.Join('/', target.Split('/').Skip(6))); // relative to its resource group

    // The provider takes a list of ids, but Azure takes an object with the ids as keys.
    private JsonObject Identity(JsonNode identity, ArmResource resource, SortedSet<string> dependsOn)
    {
        var written = (JsonObject)ToTemplateValue(identity, $"{resource.Recorded.Key.Name}-identity", dependsOn)!;
        if (written["userAssignedIdentities"] is JsonArray ids)
            written["userAssignedIdentities"] = new JsonObject(ids.Select(i => KeyValuePair.Create((string)i!, (JsonNode?)new JsonObject())));
        return written;
    }

    /// <summary>Returns the ids of the resources that must be created first, although the resource does not refer to them.</summary>
    private IEnumerable<string> OrderingDependencies(ArmResource resource)
    {
        if (resource.Names is not { } names)
            yield break;
        foreach (var parent in layout.Parents(resource).Where(members.Contains))
            yield return $"[{IdOf(parent, new(StringComparer.Ordinal))}]";
        foreach (var earlier in members.Where(other => PrecedesGeoLink(other, resource)))
            yield return $"[{IdOf(earlier, new(StringComparer.Ordinal))}]";
        if (!resource.Type.Type.EndsWith(Assignments, StringComparison.Ordinal))
            yield break;

        // A service accepts only one access policy assignment at a time, so each waits for the previous one.
        var previous = members.TakeWhile(other => other != resource)
            .LastOrDefault(other => other.Type.Type == resource.Type.Type && other.Names![0] == names[0]);
        if (previous is not null)
            yield return $"[{IdOf(previous, new(StringComparer.Ordinal))}]";
    }

    // A cache takes no other change while it is being linked.
    private static bool PrecedesGeoLink(ArmResource other, ArmResource link)
    {
        if (link.Type.Type != $"{Cache}/linkedServers" || other == link || other.Names is not { } names)
            return false;
        var cache = link.Names![0];
        var isPart = other.Type.Type.StartsWith($"{Cache}/", StringComparison.Ordinal) && names[0] == cache;
        var isEndpoint = other.Type.Type == "Microsoft.Network/privateEndpoints" && names[0] == $"{cache}-endpoint";
        return isPart || isEndpoint;
    }

    private JsonNode? ToTemplateValue(JsonNode? value, string path, SortedSet<string> dependsOn) => value switch
    {
        JsonObject map => new JsonObject(map.Select(p => KeyValuePair.Create(
            ArmText.Literal(p.Key), ToTemplateValue(p.Value, $"{path}-{p.Key}", dependsOn)))),
        JsonArray list => new JsonArray([.. list.Select(item => ToTemplateValue(item, path, dependsOn))]),
        JsonValue scalar when scalar.TryGetValue<string>(out var text) => IsSecret(path) ? AddParameter(path, text) : ExpandTokens(text, dependsOn),
        _ => value?.DeepClone(),
    };

    private static bool IsSecret(string path) => path.Contains("ConnectionString", StringComparison.Ordinal);

    /// <summary>Moves a secret into a parameter, and returns the expression that reads it.</summary>
    private string AddParameter(string path, string value)
    {
        var words = path.Split('-');
        var name = string.Concat(words.Select((w, i) => i == 0 ? w : char.ToUpperInvariant(w[0]) + w[1..]));
        Secrets[name] = value;
        return $"[parameters('{name}')]";
    }

    /// <summary>Returns the text as an expression if it contains placeholders, and as a literal otherwise.</summary>
    private string ExpandTokens(string text, SortedSet<string> dependsOn)
    {
        var parts = ArmToken.Split(text).ToList();
        return parts.All(p => p.Property is null) ? ArmText.Literal(text) : $"[{ExpressionOf(parts, dependsOn)}]";
    }

    private string ExpressionOf(List<(string Text, string? Property, ResourceKey Key)> parts, SortedSet<string> dependsOn)
    {
        var expressions = parts.Select(p => p.Property switch
        {
            null => ArmText.Quoted(p.Text),
            ArmToken.Expression => p.Key.Name,
            "id" => IdOf(all[p.Key], dependsOn),
            var key when ArmAccessKeys.IsKey(key) => $"listKeys({IdOf(all[p.Key], dependsOn)}, '{all[p.Key].Type.ApiVersion}').{key}",
            var property => $"reference({IdOf(all[p.Key], dependsOn)}, '{all[p.Key].Type.ApiVersion}').{property}",
        }).ToList();
        return expressions.Count == 1 ? expressions[0] : $"concat({string.Join(", ", expressions)})";
    }

    /// <summary>Returns the <c>resourceId</c> call for a resource. It names the subscription and the group only if they differ from this deployment's.</summary>
    private string IdOf(ArmResource resource, SortedSet<string> dependsOn)
    {
        var owner = layout.Of(resource);
        var arguments = new List<string>();
        if (!owner.HasSameGroup(deployment))
        {
            if (owner.Subscription is { } subscription)
                arguments.Add(ArmText.Quoted(subscription));
            else if (deployment.Subscription is not null)
                arguments.Add($"parameters('{OwnSubscription}')");
            arguments.Add(ArmText.Quoted(owner.Group));
        }

        arguments.Add(ArmText.Quoted(resource.Type.Type));
        arguments.AddRange(resource.Names!.Select(ArmText.Quoted));
        var id = $"resourceId({string.Join(", ", arguments)})";
        if (owner == deployment)
            dependsOn.Add($"[{id}]");
        return id;
    }
}
