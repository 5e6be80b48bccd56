using System.Collections.Concurrent;
using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Reads the descriptions of settings from the XML documentation files that the compiler writes beside the assemblies.</summary>
internal static partial class XmlDocumentationReader
{
    private static readonly ConcurrentDictionary<Assembly, Dictionary<string, XElement>> s_files = new();

    /// <summary>Returns the summary as one line with code in backticks, or an empty string if there is none.</summary>
    public static string Summary(MemberInfo member) => Text(Find(member)?.Element("summary"));

    /// <summary>Returns each <c>para</c> of the remarks as one line. Remarks outside a <c>para</c> are for C# programmers, and are left out.</summary>
    public static IEnumerable<string> Remarks(MemberInfo member) => (Find(member)?.Element("remarks")?.Elements("para") ?? []).Select(para => Text(para));

    /// <summary>Returns the text of the <c>example</c> element, or null if there is none.</summary>
    public static string? Example(MemberInfo member) => Find(member)?.Element("example")?.Value.Trim();

    /// <summary>Follows <c>inheritdoc</c> references, and returns the member that has the comment.</summary>
    public static MemberInfo Origin(MemberInfo member)
    {
        var reference = Find(member)?.Element("inheritdoc")?.Attribute("cref")?.Value;
        return reference is not null && ResolveCref(reference) is { } origin ? Origin(origin) : member;
    }

    private static XElement? Find(MemberInfo member)
    {
        var assembly = (member as Type ?? member.DeclaringType!).Assembly;
        return s_files.GetOrAdd(assembly, Read).GetValueOrDefault(DocumentationIdOf(member));
    }

    private static string DocumentationIdOf(MemberInfo member) => member switch
    {
        Type type => $"T:{type.FullName}",
        PropertyInfo => $"P:{member.DeclaringType!.FullName}.{member.Name}",
        _ => $"F:{member.DeclaringType!.FullName}.{member.Name}",
    };

    private static Dictionary<string, XElement> Read(Assembly assembly)
    {
        var path = Path.ChangeExtension(assembly.Location, ".xml");
        return File.Exists(path)
            ? XDocument.Load(path).Descendants("member").ToDictionary(m => m.Attribute("name")!.Value, StringComparer.Ordinal)
            : [];
    }

    private static string Text(XElement? summary) => summary is null
        ? ""
        : WhiteSpace().Replace(string.Concat(summary.Nodes().Select(Text)), " ").Trim();

    private static string Text(XNode node) => node switch
    {
        XText text => text.Value,
        XElement { Name.LocalName: "see" } see when see.Attribute("cref") is { } reference => $"`{StackFileNameOf(reference.Value)}`",
        XElement element => $"`{element.Value}`",
        _ => "",
    };

    /// <summary>Returns a referenced member's name or value as a stack file spells it.</summary>
    private static string StackFileNameOf(string reference) => ResolveCref(reference) switch
    {
        PropertyInfo property => WireName.OfKey(property),
        FieldInfo { IsLiteral: true, DeclaringType: { IsEnum: true } type } value => WireName.Of(type, value.Name),
        FieldInfo { IsLiteral: true } constant => constant.GetRawConstantValue()!.ToString()!,
        _ => reference[(reference.LastIndexOf('.') + 1)..],
    };

    // A reference has the form `P:Namespace.Type.Member`.
    private static MemberInfo? ResolveCref(string reference)
    {
        var dot = reference.LastIndexOf('.');
        var typeName = reference[2..dot];
        var memberName = reference[(dot + 1)..];
        Assembly[] assemblies = [typeof(RedisTopology).Assembly, typeof(RedisPlatform).Assembly, typeof(XmlDocumentationReader).Assembly];
        foreach (var assembly in assemblies)
        {
            if (assembly.GetType(typeName) is { } type)
                return type.GetMember(memberName).FirstOrDefault();
        }

        return null;
    }

    [GeneratedRegex(@"\s+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex WhiteSpace();
}
