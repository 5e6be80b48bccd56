using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Builds example values for settings, and tests which platforms accept them.</summary>
internal static class SettingSample
{
    private const string Deployment = "example";

    /// <summary>Returns an example value, if possible one that differs from the default. Returns null for a group.</summary>
    public static JsonNode? ValueOf(Setting setting) => setting.Example?.DeepClone() ?? setting.Type switch
    {
        SettingType.Flag => JsonValue.Create(setting.Default?.GetValue<bool>() != true),
        SettingType.Choice => JsonValue.Create(NonDefaultChoice(setting)),
        _ when setting.Default is not null => setting.Default.DeepClone(),
        SettingType.Number => JsonValue.Create(setting.Limits?.Least is int least ? least : 1),
        SettingType.Size => JsonValue.Create("1Gi"),
        SettingType.Duration => JsonValue.Create("30s"),
        SettingType.List when ValueOf(setting.Below[0]) is { } item => new JsonArray(item),
        _ => null,
    };

    /// <summary>Nests the value under the setting's keys, starting at the deployment or at <c>redisinfra:</c>. Adds <c>kind</c> if the setting belongs to one.</summary>
    public static JsonObject Written(SettingPlace place, JsonNode value)
    {
        var written = value.DeepClone();
        foreach (var (index, key) in place.Keys.Index().Reverse())
        {
            var parent = new JsonObject();
            if (index == 1 && place.Kind is { } kind && key != "kind")
                parent["kind"] = kind;
            parent[key] = written;
            written = parent;
        }

        return (JsonObject)written;
    }

    /// <summary>Validates a deployment setting with this value on each platform. The refusal is null for a platform that accepts it.</summary>
    public static IEnumerable<(string Platform, string? Refusal)> Try(SettingPlace place, JsonNode value)
    {
        var named = place with { Keys = [.. place.Keys.Select(key => key == Setting.AnyName ? "name" : key)] };
        foreach (var platform in Kinds<Components.RedisPlatform>.All.Keys)
        {
            // A setting that belongs to one platform is tried only on that platform.
            var settings = Written(named, value);
            var requiredPlatform = (string?)settings["platform"]?["kind"];
            if (requiredPlatform is null || requiredPlatform == platform)
                yield return (platform, IsAccepted(named, settings, platform, out var refusal) ? null : refusal);
        }
    }

    private static string NonDefaultChoice(Setting setting)
    {
        var words = setting.Choices.Select(choice => choice.Word);
        return words.FirstOrDefault(word => word != (string?)setting.Default) ?? setting.Choices[0].Word;
    }

    // Reads a stack file with one deployment that has these settings. Errors about other settings do not count.
    private static bool IsAccepted(SettingPlace place, JsonObject settings, string platform, [NotNullWhen(false)] out string? refusal)
    {
        settings["platform"] ??= new JsonObject { ["kind"] = platform };
        settings["topology"] ??= new JsonObject { ["kind"] = "replication" };
        var config = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [StackPreflight.Path] = new JsonObject { [Deployment] = settings }.ToJsonString(),
        };
        try
        {
            StackConfig.Read(config, AppContext.BaseDirectory, "local");
            refusal = null;
            return true;
        }
        catch (SettingsException e)
        {
            refusal = e.Errors.FirstOrDefault(error => IsAbout(place, error.Path))?.Message;
            return refusal is null;
        }
    }

    private static bool IsAbout(SettingPlace place, string errorPath)
    {
        const string DeploymentPath = $"{StackPreflight.Path}.{Deployment}";
        var settingPath = $"{DeploymentPath}.{place.Path}";
        if (SettingPaths.IsAtOrUnder(errorPath, settingPath) || SettingPaths.IsAtOrUnder(settingPath, errorPath))
            return true;

        // The error for a topology that the platform does not support has the path of `topology.kind`.
        return place.Keys[0] == "topology" && errorPath == $"{DeploymentPath}.topology.kind";
    }
}
