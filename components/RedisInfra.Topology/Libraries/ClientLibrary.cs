using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>What we know about a Redis client library. <c>outputs --library</c>, <c>explain</c> and the manual are all made from it.</summary>
/// <remarks>
/// Each library has a text file in this folder: <c>field: value</c> lines, an empty line, and the code. A line of code is
/// <c>CONDITIONS | TEXT</c>, and is printed if all its <see cref="ConnectionTraits"/> hold. <c>!</c> negates a condition.
/// A framework that has an ACL preset of its name gives its client library in the field <c>extends</c>. Its code offers the same <c>connect</c>.
/// </remarks>
internal sealed class ClientLibrary
{
    private const string ResourcePrefix = "library.";

    private readonly ImmutableDictionary<string, string> _fields;
    private readonly ImmutableArray<(string[] Conditions, string Text)> _code;

    private ClientLibrary(string name)
    {
        Name = name;
        var parts = EmbeddedText.Read(typeof(ClientLibrary).Assembly, ResourcePrefix + name).TrimEnd().Split("\n\n", count: 2);
        _fields = parts[0].Split('\n')
            .Select(line => line.Split(": ", count: 2))
            .ToImmutableDictionary(field => field[0], field => field[1], StringComparer.Ordinal);
        _code = [.. parts[1].Split('\n').Select(ParseCodeLine)];
    }

    public static ImmutableArray<string> Names { get; } =
    [
        .. typeof(ClientLibrary).Assembly.GetManifestResourceNames()
            .Where(resource => resource.StartsWith(ResourcePrefix, StringComparison.Ordinal))
            .Select(resource => resource[ResourcePrefix.Length..])
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>The name on the command line.</summary>
    public string Name { get; }

    /// <summary>The library's own name, with the version for which the code was written.</summary>
    public string Title => _fields["title"];

    /// <summary>The code's language, as Markdown names it.</summary>
    public string Language => _fields["language"];

    /// <summary>A name for the file that holds the code.</summary>
    public string FileName => _fields["file"];

    /// <summary>What the library does in a failover with its default options.</summary>
    public string Defaults => _fields["defaults"];

    /// <summary>What the options achieve, and what the application must do itself.</summary>
    public string Advice => _fields["advice"];

    /// <summary>Whether CI runs the code, or its options were measured once.</summary>
    public string Tested => _fields["tested"];

    /// <summary>Returns null if there is no library of that name.</summary>
    public static ClientLibrary? Find(string name) =>
        Names.FirstOrDefault(known => known.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } found ? new(found) : null;

    /// <summary>Returns the framework on top of this library whose preset the user has. Null if there is none that can use the deployment.</summary>
    public ClientLibrary? FindFramework(UserSettings user, ConnectionTraits traits) => user.Commands
        .Select(Find)
        .FirstOrDefault(framework => framework?._fields.GetValueOrDefault("extends") == Name && framework.Supports(traits));

    public bool Supports(ConnectionTraits traits) => !_fields.TryGetValue("refuses", out var trait) || !traits.Holds(trait);

    /// <summary>Returns code that connects as the user. It has no secret or address, because it reads the output <c>environment</c>.</summary>
    public string CodeFor(ConnectionTraits traits, string user) => string.Concat(
        from line in _code
        where line.Conditions.All(traits.Holds)
        select line.Text.Replace("@USER@", user, StringComparison.Ordinal) + '\n');

    public string Comment(string text) => Language is "python" or "properties" ? $"# {text}\n" : $"// {text}\n";

    private static (string[] Conditions, string Text) ParseCodeLine(string line)
    {
        var parts = line.Split('|', count: 2);
        return (parts[0].Split(' ', StringSplitOptions.RemoveEmptyEntries), parts[1] is [' ', .. var text] ? text : "");
    }
}
