using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>The path of a deployment setting. The paths are found by reflection, so a new setting is tested automatically.</summary>
/// <param name="Topology">The kind of topology that has it.</param>
/// <param name="Platform">The kind of platform that has it.</param>
/// <param name="Keys">The keys below the deployment. <c>[0]</c> is a list's first item.</param>
/// <param name="Type">The setting's type.</param>
public sealed record SettingPath(string Topology, string Platform, ImmutableArray<string> Keys, Type Type)
{
    public static ImmutableArray<SettingPath> All { get; } =
    [
        .. from found in PathsInRecord(typeof(RedisSettings), []) where found.Keys[0] != DeploymentConfig.SharedKey select new SettingPath("sentinel", "local", found.Keys, found.Type),
        .. from kind in KindsOf<RedisTopology>()
           from found in PathsInRecord(kind.GetType(), ["topology"])
               .Append((["topology", "kind"], typeof(RedisTopology))).Append((["topology"], typeof(object)))
           select new SettingPath(kind.Kind, "local", found.Keys, found.Type),
        .. from kind in KindsOf<RedisPlatform>()
           from found in PathsInRecord(kind.GetType(), ["platform"])
               .Append((["platform", "kind"], typeof(RedisPlatform))).Append((["platform"], typeof(object)))
           select new SettingPath("cluster", kind.Kind, found.Keys, found.Type),
    ];

    /// <summary>The paths at which tests try many wrong values: all in a thorough run, and otherwise one of each type.</summary>
    public static IEnumerable<SettingPath> ForWrongValues => TestRun.Includes(Tier.Thorough) ? All : All.DistinctBy(path => path.Type);

    /// <summary>The path as error messages write it.</summary>
    public string Text => string.Join('.', Keys).Replace(".[", "[", StringComparison.Ordinal);

    public override string ToString() => $"{Text} of {Topology} on {Platform}";

    /// <summary>Returns a deployment's settings with the value at this path.</summary>
    public JsonObject With(JsonNode? value)
    {
        var settings = new JsonObject
        {
            ["topology"] = new JsonObject { ["kind"] = Topology },
            ["platform"] = new JsonObject { ["kind"] = Platform },
        };
        Put(settings, 0, value);
        return settings;
    }

    // Sets the value under the keys from `depth` on, and creates the objects and one-item lists on the way.
    private void Put(JsonObject parent, int depth, JsonNode? value)
    {
        var key = Keys[depth];
        var isList = depth + 1 < Keys.Length && Keys[depth + 1] == "[0]";
        var nextDepth = depth + (isList ? 2 : 1);
        if (nextDepth == Keys.Length)
        {
            parent[key] = isList ? new JsonArray(value) : value;
        }
        else if (!isList && parent[key] is JsonObject existing)
        {
            Put(existing, nextDepth, value);
        }
        else
        {
            var child = new JsonObject();
            Put(child, nextDepth, value);
            parent[key] = isList ? new JsonArray(child) : child;
        }
    }

    private static IEnumerable<T> KindsOf<T>() =>
        from type in typeof(T).Assembly.GetTypes()
        where type.IsSubclassOf(typeof(T)) && !type.IsAbstract
        select (T)Activator.CreateInstance(type)!;

    private static IEnumerable<(ImmutableArray<string> Keys, Type Type)> PathsInRecord(Type record, ImmutableArray<string> at) =>
        from setting in SettingsModel.Of(record).Settings
        from found in PathsAtAndBelow(setting.Model.Type == typeof(MonitoringSettings) ? typeof(StackMonitoring) : setting.Model.Type, at.Add(setting.Key))
        select found;

    private static IEnumerable<(ImmutableArray<string> Keys, Type Type)> PathsAtAndBelow(Type declared, ImmutableArray<string> at)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        IEnumerable<(ImmutableArray<string>, Type)> below = [];
        if (IsList(type))
        {
            below = PathsAtAndBelow(type.GetGenericArguments()[0], at.Add("[0]"));
        }
        else if (IsMap(type))
        {
            // Only a known directive is a valid key under `redis`. Other maps take any name.
            var valueType = type.GetGenericArguments()[1];
            below = PathsAtAndBelow(valueType, at.Add(at[^1] == "redis" ? "timeout" : "some"));
        }
        else if (type.IsClass && type != typeof(string))
        {
            below = PathsInRecord(type, at);
        }

        return below.Prepend((at, type));
    }

    public static bool IsList(Type type) => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>);

    public static bool IsMap(Type type) => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableSortedDictionary<,>);
}
