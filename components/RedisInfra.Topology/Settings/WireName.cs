using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>How a setting's name or value is written in a stack file and in redis.conf.</summary>
internal static class WireName
{
    private static readonly ConcurrentDictionary<MemberInfo, string> s_names = new();

    /// <summary>Returns the stack file spelling of an enum value, such as <c>allkeys-lru</c>.</summary>
    public static string Of<T>(T value)
        where T : struct, Enum => Of(typeof(T), value.ToString());

    /// <summary>Returns the stack file spelling of an enum value, given its C# name.</summary>
    public static string Of(Type type, string member) => type.GetField(member) is { } field
        ? s_names.GetOrAdd(field, f => f.GetCustomAttribute<JsonStringEnumMemberNameAttribute>()?.Name ?? f.Name.ToLowerInvariant())
        : member.ToLowerInvariant();

    /// <summary>Returns the stack file key of a property, such as <c>replicasPerShard</c>.</summary>
    public static string OfKey(PropertyInfo property) => s_names.GetOrAdd(
        property, p => p.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name ?? JsonNamingPolicy.CamelCase.ConvertName(p.Name));

    /// <summary>Returns the stack file spelling of a single value, such as <c>true</c>, <c>30s</c> or <c>256Mi</c>.</summary>
    internal static string OfValue(object value) => value switch
    {
        bool flag => flag ? "true" : "false",
        Enum choice => Of(choice.GetType(), choice.ToString()),
        TimeSpan duration => Duration.Format(duration),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };
}
