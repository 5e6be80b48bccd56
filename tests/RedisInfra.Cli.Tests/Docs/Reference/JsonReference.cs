using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using RedisInfra.Backups;
using RedisInfra.DayTwo;
using RedisInfra.Operations;
using RedisInfra.Stacks;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Generates the fields of the JSON formats, as the serializer sees their types.</summary>
internal static class JsonReference
{
    private static readonly (string Format, Type[] Types)[] s_formats =
    [
        ("`status --json`: each entry of `deployments`", [typeof(DeploymentStatus)]),
        ("`diagnose --json`", [typeof(DiagnosisReport)]),
        ("The verification report", [typeof(DeploymentFacts), typeof(CheckResult), typeof(DrillResult), typeof(WorkloadResult)]),
        ("Backups and archives", [typeof(BackupManifest), typeof(SegmentIndex)]),
        ("What an update stores", [typeof(DeploymentRecord), typeof(DrillHistory)]),
    ];

    public static ReferencePage Create()
    {
        var page = new ReferencePage("JSON fields", "the XML comments of the types that are serialized");
        page.Add("[Outputs and formats](formats.md) describes the files and the other JSON. A field that does not apply is absent or `null`.");
        var described = new HashSet<Type>();
        foreach (var (format, types) in s_formats)
        {
            page.Add($"## {format}");
            var pending = new Queue<Type>(types);
            while (pending.TryDequeue(out var type))
            {
                if (described.Add(type))
                    AddObject(page, type, pending);
            }
        }

        return page;
    }

    private static void AddObject(ReferencePage page, Type type, Queue<Type> pending)
    {
        page.Add($"### {type.Name}");
        page.AddTable(
            ["Field", "Value", "Meaning"],
            from field in JsonSerializerOptions.Web.GetTypeInfo(type).Properties
            where field.Get is not null
            let member = (MemberInfo)field.AttributeProvider!
            select new[] { $"`{field.Name}`", ValueOf(field.PropertyType, pending), XmlDocumentationReader.Summary(XmlDocumentationReader.Origin(member)) });
    }

    private static string ValueOf(Type declared, Queue<Type> pending)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        switch (JsonSerializerOptions.Web.GetTypeInfo(type))
        {
            case { Kind: JsonTypeInfoKind.Enumerable, ElementType: { } item }:
                return $"list of {ValueOf(item, pending)}";
            case { Kind: JsonTypeInfoKind.Dictionary, ElementType: { } item }:
                return $"map of {ValueOf(item, pending)}";
            case { Kind: JsonTypeInfoKind.Object }:
                pending.Enqueue(type);
                return $"[{type.Name}](#{type.Name.ToLowerInvariant()})";
        }

        if (type.IsEnum)
            return string.Join(", ", Enum.GetNames(type).Select(name => $"`{JsonNamingPolicy.CamelCase.ConvertName(name)}`"));
        if (type == typeof(DateTimeOffset))
            return "time";
        if (type == typeof(bool))
            return "`true`, `false`";
        return type.IsPrimitive ? "number" : "text";
    }
}
