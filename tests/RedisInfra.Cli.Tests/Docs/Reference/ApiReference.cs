using System.Reflection;
using System.Xml.Linq;
using RedisInfra.Components;
using RedisInfra.Engine;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Generates the reference of the types that a user's program starts from, out of their XML comments.</summary>
internal static class ApiReference
{
    private static readonly Type[] s_types =
    [
        typeof(RedisArgs), typeof(Redis), typeof(RedisUser), typeof(AzureOutputs), typeof(KubernetesOutputs), typeof(ConnectionSecretArgs), typeof(AksCluster),
        typeof(RedisTeamUser), typeof(RedisTeamUserArgs), typeof(PrometheusServer), typeof(PrometheusServerArgs),
        typeof(RedisDeployments), typeof(StackClient), typeof(RestoreOptions),
    ];

    private static readonly Type[] s_settings =
        [typeof(RedisSettings), typeof(DockerPlatform), typeof(KubernetesPlatform), typeof(ManagedRedisPlatform), typeof(CachePlatform), typeof(AksSettings)];

    public static ReferencePage Create()
    {
        var page = new ReferencePage("C# API", "the XML comments of these types");
        page.Add("[Use RedisInfra from C#](../how-to/csharp.md) shows these types at work. The topologies, the platforms and `RedisSettings` have the\n"
            + "[settings of a stack file](settings.md) in PascalCase, with the same defaults. The group `redis` is called `Directives`,\n"
            + "the limits of all drills are in `Budgets.All`, and a choice is an enum. A number in a map is an `int`.");
        foreach (var type in s_types)
            AddType(page, type);

        page.Add("## References");
        page.Add("Each property below also [takes another resource's output](../how-to/csharp.md#references), as do the passwords.");
        page.AddTable(["Type", "Properties"], s_settings.Select(type => new[] { $"`{type.Name}`", string.Join(", ", References(SettingsModel.Of(type)).Select(path => $"`{path}`")) }));
        return page;
    }

    private static void AddType(ReferencePage page, Type type)
    {
        var comments = XDocument.Load(Path.ChangeExtension(type.Assembly.Location, ".xml")).Descendants("member")
            .Where(member => member.Element("summary") is not null)
            .ToLookup(member => member.Attribute("name")!.Value[2..].Split('(')[0], member => Text(member.Element("summary")!, type), StringComparer.Ordinal);
        var members = type.GetMembers(BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly)
            .Where(member => member is PropertyInfo or MethodInfo)
            .Select(member => member.Name).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);

        page.Add($"## `{type.Name}`");
        page.Add($"{comments[type.FullName!].Single()} The type is in the namespace `{type.Namespace}`.");
        page.AddTable(
            ["Member", "Meaning"],
            from name in members
            let summaries = comments[$"{type.FullName}.{name}"]
            where summaries.Any()
            select new[] { $"`{name}`", string.Join("<br>", summaries) });
    }

    private static IEnumerable<string> References(SettingsModel model) => model.Shape is SettingShape.List or SettingShape.Map
        ? References(model.Item)
        : model.SortedSettings.SelectMany(setting => setting.Reference is null
            ? References(setting.Model).Select(path => $"{setting.Property.Name}.{path}")
            : [setting.Property.Name]);

    // A member of another type is named with that type.
    private static string NameOf(string cref, Type type)
    {
        var names = cref.Split('(')[0].Split('.');
        return cref[0] == 'T' || names[^2] == type.Name ? names[^1] : $"{names[^2]}.{names[^1]}";
    }

    private static string Text(XElement summary, Type type)
    {
        var text = string.Concat(summary.Nodes().Select(node => node switch
        {
            XElement element when element.Attribute("cref") is { } cref => $"`{NameOf(cref.Value, type)}`",
            XElement element => $"`{element.Attributes().FirstOrDefault()?.Value ?? element.Value}`",
            _ => (node as XText)?.Value,
        }));
        return string.Join(' ', text.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries));
    }
}
