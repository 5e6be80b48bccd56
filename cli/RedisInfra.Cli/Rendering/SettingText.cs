using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using Spectre.Console;

namespace RedisInfra.Cli.Rendering;

/// <summary>Prints the descriptions of settings for <c>explain</c>.</summary>
internal static partial class SettingText
{
    private const int MaxWidth = 100;

    /// <summary>The depth at which the tree stops. Deeper settings are listed when their parent is explained.</summary>
    private const int MaxDepth = 2;

    /// <summary>Describes one setting. If its meaning differs between kinds of topology or platform, each meaning is described.</summary>
    public static void Write(IAnsiConsole console, IReadOnlyList<SettingPlace> places)
    {
        console.Profile.Width = Math.Min(console.Profile.Width, MaxWidth);
        foreach (var same in places.GroupBy(place => (place.Setting.Description, place.Setting.Type, place.Setting.Default?.ToJsonString())))
        {
            var setting = same.Last().Setting with
            {
                Choices = [.. same.SelectMany(p => p.Setting.Choices).Distinct()],
                Example = same.Select(p => p.Setting.Example).FirstOrDefault(example => example is not null),
            };
            var place = same.Last() with { Setting = setting };
            var kinds = setting.Name == "kind" ? "" : string.Join(", ", same.Select(p => p.Kind).OfType<string>());
            var ofKinds = kinds.Length == 0 ? "" : $" of {kinds}";
            console.Write(new Markup($"[bold]{Markup.Escape(place.Path)}[/]{Markup.Escape(ofKinds)}\n"));
            foreach (var paragraph in setting.Details.Prepend(setting.Description))
                console.Write(new Padder(new Text(paragraph)).Padding(2, 0, 0, 1));
            console.Write(FactGrid.Of(Facts(place, [.. same])));
            // Bypass line wrapping, so that the example can be copied.
            foreach (var line in Example(place))
                console.Profile.Out.Writer.WriteLine($"  {line}");
            console.WriteLine();
        }
    }

    /// <summary>Prints all settings as a tree, each with the start of its description.</summary>
    public static void WriteTree(IAnsiConsole console)
    {
        foreach (var setting in StackSettings.All)
        {
            WriteLine(console, 0, $"redisinfra:{setting.Name}", setting.Description);
            if (setting.Name is not ("defaults" or "deployments"))
                WriteChildren(console, setting, 1);
        }

        WriteLine(console, 0, "Settings of a deployment, also valid under defaults:", "");
        foreach (var setting in StackSettings.Deployment)
            WriteSubtree(console, setting, 1);
        console.WriteLine();
        console.WriteLine("For details, run redisinfra explain SETTING, as in `redisinfra explain memory.policy`");
    }

    private static void WriteSubtree(IAnsiConsole console, Setting setting, int depth)
    {
        WriteLine(console, depth, setting.Name, setting.Description);
        WriteChildren(console, setting, depth + 1);
    }

    private static void WriteChildren(IAnsiConsole console, Setting setting, int depth)
    {
        if (depth > MaxDepth || setting.Type is not (SettingType.Group or SettingType.Kinds))
            return;
        foreach (var below in setting.Below.Where(s => s.Name != "kind"))
            WriteSubtree(console, below, depth);
    }

    private static void WriteLine(IAnsiConsole console, int depth, string name, string description)
    {
        var end = SentenceEnd().Match(description) is { Success: true } found ? found.Index : description.Length;
        var line = $"{new string(' ', 2 * depth) + name,-30} {description[..end]}".TrimEnd();
        var width = console.Profile.Width;
        console.WriteLine(line.Length <= width ? line : $"{line[..(width - 1)]}…");
    }

    private static IEnumerable<(string Name, string Fact)> Facts(SettingPlace place, IReadOnlyList<SettingPlace> same)
    {
        var setting = place.Setting;
        if (setting.Below.Length > 0 && setting.Type is SettingType.Group or SettingType.Kinds)
        {
            foreach (var below in setting.Below)
                yield return (below.Name, below.Description);
            yield break;
        }

        yield return ("Type", DescribeType(setting));
        foreach (var (word, meaning) in setting.Choices.Where(c => c.Meaning.Length > 0))
            yield return ("", $"{word}: {meaning}");
        if (setting.Default is { } value)
            yield return ("Default", YamlFlow.Of(value));
        if (setting.Limits is { } limits)
        {
            var because = limits.Because is { } reason ? $"; {reason}" : "";
            yield return ("Allowed", $"{Bound(limits.Least)} to {Bound(limits.Most)}{because}");
        }

        if (place.OfDeployment && place.Keys[0] != "platform" && SettingSample.ValueOf(setting) is { } sample)
        {
            foreach (var fact in Platforms([.. same.SelectMany(p => SettingSample.Try(p, sample)).Distinct()]))
                yield return fact;
        }
    }

    private static IEnumerable<string> Example(SettingPlace place)
    {
        if (place.Setting.IsSecret)
            return ["", $"redisinfra config set {(place.OfDeployment ? "defaults." : "")}{place.Path} --secret"];
        if (place.Setting.Type is SettingType.Group or SettingType.Kinds || SettingSample.ValueOf(place.Setting) is not { } sample)
            return [];
        var written = YamlFlow.Of(SettingSample.Written(place, sample))[2..^2]; // without the outer "{ " and " }"
        return place.OfDeployment ? ["", "redisinfra:defaults:", $"  {written}"] : ["", $"redisinfra:{written}"];
    }

    private static IEnumerable<(string Name, string Fact)> Platforms(IReadOnlyCollection<(string Platform, string? Refusal)> tried)
    {
        var supporting = tried.Where(t => t.Refusal is null).Select(t => t.Platform).Distinct(StringComparer.Ordinal).ToList();
        if (supporting.Count > 0)
            yield return ("Platforms", string.Join(", ", supporting));
        foreach (var refusing in tried.Where(t => t.Refusal is not null).GroupBy(t => t.Refusal, t => t.Platform, StringComparer.Ordinal))
        {
            if (supporting.Count > 0)
                yield return ("Not on", $"{string.Join(", ", refusing)}: {refusing.Key}");
            else
                yield return ("But", $"{refusing.Key}");
        }
    }

    private static string DescribeType(Setting setting) => setting.Type switch
    {
        SettingType.Choice => $"one of {string.Join(", ", setting.Choices.Select(c => c.Word))}",
        SettingType.Number => "a whole number",
        SettingType.Flag => "true or false",
        SettingType.Size => SizeText.Description,
        SettingType.Duration => DurationText.Description,
        SettingType.List => $"a list{(setting.OrOne ? ", or a single item" : "")}; each item is {DescribeType(setting.Below[0])}",
        SettingType.Map => $"a map of names, each with {DescribeType(setting.Below[0])}",
        SettingType.Group => $"{{ {string.Join(", ", setting.Below.Select(s => s.Name))} }}",
        _ => "a string",
    };

    private static string Bound(object value) => value is TimeSpan time ? Duration.Format(time) : value.ToString()!;

    [GeneratedRegex(@"[.:;]( |\z)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SentenceEnd();
}
