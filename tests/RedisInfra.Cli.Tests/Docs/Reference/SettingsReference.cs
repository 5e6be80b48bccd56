using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Generates the reference of a stack file's settings from the descriptions that <c>explain</c> prints.</summary>
internal static class SettingsReference
{
    public static ReferencePage Create()
    {
        var page = new ReferencePage("Settings", "the XML comments of the settings, and directives.txt");
        page.Add("[Configure a stack](../how-to/configure.md) explains the stack file, sizes and durations. `redisinfra explain memory.policy` prints one setting,\n"
            + "and also the platforms that support it. `NAME` stands for a name that you choose, and `[]` for an item of a list.\n"
            + "A key that several groups of settings share, such as the limits of each drill, is described only under the first group.");
        page.Add("## Settings of a deployment");
        page.Add("These go under `redisinfra:deployments.NAME` or `redisinfra:defaults`.");
        foreach (var setting in StackSettings.Deployment)
        {
            if (setting.Type != SettingType.Kinds)
                AddSection(page, $"`{setting.Name}`", setting.Name, setting);
            foreach (var kind in setting.Type == SettingType.Kinds ? setting.Below : [])
                AddSection(page, $"`{setting.Name}`: `{kind.Name}`", setting.Name, kind with { Below = kind.Below.RemoveAll(below => below.Name == "kind") });
        }

        page.Add("## Settings of a stack");
        page.Add("These go under `config:`.");
        foreach (var setting in StackSettings.All)
            AddSection(page, $"`redisinfra:{setting.Name}`", setting.Name, setting.Name is "defaults" or "deployments" ? setting with { Below = [] } : setting);
        return page;
    }

    private static void AddSection(ReferencePage page, string title, string path, Setting setting)
    {
        page.Add($"### {title}");
        foreach (var paragraph in Paragraphs(setting))
            page.Add(paragraph);

        // Groups such as the drills' budgets repeat the same settings. Each is described once, and its group's row names it.
        var rows = Below(path, setting).DistinctBy(row => (row.Setting.Name, row.Setting.Description, row.Setting.Default?.ToJsonString()));
        page.AddTable(["Setting", "Value", "Meaning"], rows.Select(row => new[]
        {
            $"`{row.Path}`",
            ValueOf(row.Setting),
            string.Join("<br><br>", Paragraphs(row.Setting)),
        }));
    }

    private static IEnumerable<(string Path, Setting Setting)> Below(string path, Setting setting) => setting switch
    {
        { Type: SettingType.Group } => setting.Below.SelectMany(below => Below($"{path}.{below.Name}", below).Prepend(($"{path}.{below.Name}", below))),
        { Type: SettingType.List, Below: [var item] } => Below($"{path}[]", item),
        { Type: SettingType.Map, Below: [var item] } => Below($"{path}.{Setting.AnyName}", item),
        _ => [],
    };

    private static IEnumerable<string> Paragraphs(Setting setting)
    {
        var choices = string.Join(' ', setting.Choices.Where(choice => choice.Meaning.Length > 0).Select(choice => $"`{choice.Word}`: {choice.Meaning}"));
        var statesDefault = setting.Description.Contains("default", StringComparison.OrdinalIgnoreCase);
        var description = setting.Default is { } value && !statesDefault ? $"{setting.Description} Default: `{YamlFlow.Of(value)}`." : setting.Description;
        string[] paragraphs = [description, .. setting.Details, choices];
        return paragraphs.Where(paragraph => paragraph.Length > 0);
    }

    private static string ValueOf(Setting setting) => setting switch
    {
        { Limits: { } limits } => $"{Bound(limits.Least)} to {Bound(limits.Most)}",
        { Type: SettingType.Choice } => string.Join(", ", setting.Choices.Select(choice => $"`{choice.Word}`")),
        { Type: SettingType.Group } => $"`{{ {string.Join(", ", setting.Below.Select(below => below.Name))} }}`",
        { Type: SettingType.List } => $"list of {ValueOf(setting.Below[0])}",
        { Type: SettingType.Map } => $"map of {ValueOf(setting.Below[0])}",
        { Type: SettingType.Flag } => "`true`, `false`",
        { IsSecret: true } => "secret",
        _ => setting.Type.ToString().ToLowerInvariant(),
    };

    private static string Bound(object value) => value is TimeSpan time ? Duration.Format(time) : value.ToString()!;
}
