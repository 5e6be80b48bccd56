using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Pulumi;
using Pulumi.Random;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The value in a Job's pod template that makes the Job run again after a change.</summary>
internal static class JobRevision
{
    public const string Annotation = "redisinfra.io/revision";

    private static readonly JsonSerializerOptions s_json = new() { TypeInfoResolver = new DefaultJsonTypeInfoResolver().WithAddedModifier(LeaveOutUnset) };

    /// <summary>Returns a hash of everything that the Jobs apply or check. Not secret.</summary>
    public static Output<string> Of(RedisPlan plan, KubernetesPlatform platform, RedisSettings settings, Credentials credentials)
    {
        var scripts = string.Concat(KubernetesFiles.AllScripts.Values);
        var patches = string.Concat(platform.Patches);
        return credentials.Fingerprint($"{plan.Fingerprint} {TextOf(platform, settings)} {scripts}{patches}");
    }

    /// <summary>Returns the settings as one text, without the patches.</summary>
    public static string TextOf(KubernetesPlatform platform, RedisSettings settings) =>
        $"{JsonSerializer.Serialize(platform, s_json)} {JsonSerializer.Serialize(settings, s_json)}";

    /// <summary>Under the Pulumi CLI, returns a value that changes with <paramref name="revision"/> and never returns to an earlier one.</summary>
    /// <remarks>
    /// An update can change pods and then fail before it reaches the form Job. After a revert, the hash would match the old Job's, and nothing would
    /// reconcile the nodes. So the value includes a random id. It does not depend on the pods, so even a failed update replaces it.
    /// </remarks>
    public static (Output<string> Value, TrackedInput? Input) NeverRepeating(PlatformRequest request, Output<string> revision)
    {
        const string Keeper = "revision";
        if (!request.Engine.IsLive)
            return (revision, null);
        var id = new RandomId($"{request.Name}-revision", new RandomIdArgs { ByteLength = 8, Keepers = { { Keeper, revision } } }, request.Child());
        return (id.Hex, new(id, id.Keepers!, Keeper, revision));
    }

    // A setting that a release adds must not change the text, or the Jobs of existing deployments would run again.
    private static void LeaveOutUnset(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.Where(property => property.PropertyType.IsAssignableTo(typeof(ISettingValue))))
        {
            if (property.AttributeProvider!.GetCustomAttributes(typeof(JsonIgnoreAttribute), inherit: false) is [JsonIgnoreAttribute { Condition: JsonIgnoreCondition.WhenWritingDefault }])
                property.ShouldSerialize = (_, value) => value is ISettingValue { IsSet: true };
        }
    }
}
