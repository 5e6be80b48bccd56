using System.Collections.Immutable;

namespace RedisInfra.Stacks;

/// <summary>A setting and its position in a stack file.</summary>
/// <param name="Keys">The path's keys, starting after <c>redisinfra:</c>, or after the deployment's name for a deployment setting.</param>
internal sealed record SettingPlace(ImmutableArray<string> Keys, Setting Setting)
{
    /// <summary>Whether this is a setting of a deployment, not of the whole stack.</summary>
    public bool OfDeployment { get; init; }

    /// <summary>The topology or platform kind that has this setting. Null if all kinds have it.</summary>
    public string? Kind { get; init; }

    /// <summary>The dotted path, such as <c>memory.limit</c>.</summary>
    public string Path => string.Join('.', Keys);

    /// <summary>All settings below this one, with a placeholder for each name that the user chooses.</summary>
    public IEnumerable<SettingPlace> All => Setting.Type switch
    {
        SettingType.Group => Setting.Below.SelectMany(s => Child(s).All.Prepend(Child(s))),
        SettingType.Kinds => Setting.Below.SelectMany(kind => WithKind(kind).All),
        SettingType.Map when Setting.Below[0].Type == SettingType.Group => Child(Setting.Below[0]).All,
        _ => [],
    };

    /// <summary>Returns the settings under a key. There are several if more than one kind has that key.</summary>
    public IEnumerable<SettingPlace> At(string key) => Setting.Type switch
    {
        SettingType.Group => Setting.Below.Where(s => s.Name == key).Select(Child),
        SettingType.Map => [Child(Setting.Below[0] with { Name = key })],
        SettingType.List => (this with { Setting = Setting.Below[0] }).At(key),
        SettingType.Kinds when Setting.Below.FirstOrDefault(kind => kind.Name == key) is { } kind => [WithKind(kind)],
        SettingType.Kinds => Setting.Below.SelectMany(kind => WithKind(kind).At(key)),
        _ => [],
    };

    private SettingPlace Child(Setting below) => this with { Keys = Keys.Add(below.Name), Setting = below };

    // A kind adds no key to the path.
    private SettingPlace WithKind(Setting kind) => this with { Setting = kind, Kind = kind.Name };
}
