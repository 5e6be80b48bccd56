using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>The value of a reference that is given as an output.</summary>
internal sealed record ReferenceValue(Reference Reference, string Json)
{
    public bool IsPlaceholder { get; init; }

    public bool IsSecret { get; init; }

    /// <summary>The resources that the output comes from.</summary>
    public ImmutableHashSet<Resource> Dependencies { get; init; } = [];

    public IEnumerable<string> SecretTexts => IsSecret && !IsPlaceholder ? Reference.TextsIn(Json).OfType<string>().Where(text => text.Length > 0) : [];
}
