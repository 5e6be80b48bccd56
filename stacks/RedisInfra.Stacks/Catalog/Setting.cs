using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Describes one setting of a stack file: its meaning and its allowed values.</summary>
/// <param name="Name">The key. For a group under <see cref="SettingType.Kinds"/>, the kind. <see cref="AnyName"/> if the user chooses the key.</param>
internal sealed record Setting(string Name, SettingType Type)
{
    /// <summary>The placeholder for a name that the user chooses.</summary>
    public const string AnyName = "NAME";

    /// <summary>The description shown to the author of a stack file.</summary>
    public string Description { get; init; } = "";

    /// <summary>Further paragraphs for <c>explain</c> and the reference. An editor's tooltip shows only <see cref="Description"/>.</summary>
    internal ImmutableArray<string> Details { get; init; } = [];

    /// <summary>The default, in stack file notation. Null if there is none, or if it is derived from other settings.</summary>
    public JsonNode? Default { get; init; }

    /// <summary>The minimum and maximum values.</summary>
    public BetweenAttribute? Limits { get; init; }

    /// <summary>The allowed values of a <see cref="SettingType.Choice"/>, each with its meaning.</summary>
    public ImmutableArray<(string Word, string Meaning)> Choices { get; init; } = [];

    /// <summary>The children: the settings of a group, the groups of a <see cref="SettingType.Kinds"/>, or the element of a map or list.</summary>
    public ImmutableArray<Setting> Below { get; init; } = [];

    /// <summary>Whether the value is a secret.</summary>
    public bool IsSecret { get; init; }

    /// <summary>Whether a list with one item may be written without brackets.</summary>
    public bool OrOne { get; init; }

    /// <summary>Whether a text may also be written as a number or a boolean.</summary>
    internal bool TakesAnyScalar { get; init; }

    /// <summary>An example value.</summary>
    public JsonNode? Example { get; init; }
}
