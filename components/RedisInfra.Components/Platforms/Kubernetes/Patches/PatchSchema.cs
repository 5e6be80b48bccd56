using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using k8s.Models;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Checks a patch's field names and types against the Kubernetes client's models, so that a mistake does not fail in the middle of an update.</summary>
internal static class PatchSchema
{
    private const string WrongType = "wrong-type";

    public static IEnumerable<SettingError> Errors(PatchField patch, PatchKind kind) => Errors(patch, ModelOf(kind), isMerged: true);

    private static Type ModelOf(PatchKind kind) => kind switch
    {
        PatchKind.Pod => typeof(V1PodTemplateSpec),
        PatchKind.StatefulSet => typeof(V1StatefulSet),
        PatchKind.Deployment => typeof(V1Deployment),
        PatchKind.DaemonSet => typeof(V1DaemonSet),
        PatchKind.Job => typeof(V1Job),
        PatchKind.CronJob => typeof(V1CronJob),
        PatchKind.Service => typeof(V1Service),
        PatchKind.PodDisruptionBudget => typeof(V1PodDisruptionBudget),
        _ => typeof(V1NetworkPolicy),
    };

    /// <param name="isMerged">False inside a list that replaces the generated one, where nothing can be removed.</param>
    private static IEnumerable<SettingError> Errors(PatchField value, Type model, bool isMerged)
    {
        if (value.Value.ValueKind == JsonValueKind.Null && isMerged)
            return [];
        if (ScalarRule(value.Value, Nullable.GetUnderlyingType(model) ?? model) is var (isValid, expected))
            return isValid ? [] : [value.Error($"must be {expected}", WrongType)];
        if (model.GenericTypeArguments is [var item])
            return value.IsList ? value.Items.SelectMany(each => ItemErrors(each, item, isMerged)) : [value.Error("must be a list", WrongType)];
        return value.IsObject ? MemberErrors(value, model, isMerged) : [value.Error("must be a mapping of keys to values", WrongType)];
    }

    private static (bool IsValid, string Expected)? ScalarRule(JsonElement value, Type model)
    {
        var isText = value.ValueKind == JsonValueKind.String;
        var isInteger = value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out _);
        return model switch
        {
            _ when model == typeof(string) || model == typeof(ResourceQuantity) || model == typeof(DateTime) =>
                (isText, "a string; put a number, true or false in quotes"),
            _ when model == typeof(int) || model == typeof(long) => (isInteger, "a whole number"),
            _ when model == typeof(bool) => (value.ValueKind is JsonValueKind.True or JsonValueKind.False, "true or false"),
            _ when model == typeof(IntOrString) => (isText || isInteger, "a whole number or a string"),
            _ => null,
        };
    }

    private static IEnumerable<SettingError> ItemErrors(PatchField item, Type model, bool isMerged)
    {
        if (!isMerged || item.MergeKey is not { } key)
            return Errors(item, model, isMerged: false);
        return item[key] is { Removes: false }
            ? Errors(item, model, isMerged: true)
            : [item.Error($"needs `{key}`, by which Kubernetes merges the items of this list", "missing")];
    }

    private static IEnumerable<SettingError> MemberErrors(PatchField parent, Type model, bool isMerged)
    {
        var fields = model.GetProperties()
            .Where(property => property.IsDefined(typeof(JsonPropertyNameAttribute)))
            .ToDictionary(WireName.OfKey, property => property.PropertyType, StringComparer.Ordinal);
        return parent.Members.SelectMany(member => member.Name switch
        {
            PatchField.Directive when isMerged && parent.Removes => [],
            ['$', ..] => [member.Error("is not supported here; the only directive is `$patch: delete`, in a map or a list that is merged", "invalid-value")],
            _ when model.GenericTypeArguments is [_, var entry] => Errors(member, entry, isMerged),
            _ when fields.TryGetValue(member.Name, out var type) => Errors(member, type, isMerged),
            _ => [new(member.Path, Found: null, NameSuggestions.Message("key", member.Name, fields.Keys)) { Code = "unknown-key" }],
        });
    }
}
