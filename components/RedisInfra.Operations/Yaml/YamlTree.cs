using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace RedisInfra.Operations;

/// <summary>A YAML document as JSON. Aliases are measured before they are expanded, so that no document can exhaust the stack, the memory or the CPU.</summary>
internal sealed class YamlTree
{
    private const int MaxDepth = 32;
    private const int MaxNodes = 100_000;
    private const int CharactersPerNode = 100;
    private const string TextTag = "tag:yaml.org,2002:str";

    private readonly string _text;
    private readonly bool _isStrict;
    private readonly Scanner _scanner;
    private readonly Parser _parser;
    private readonly List<(string Name, long Line, bool HasAnchor)> _keys = [];

    // The value is null until the anchor's node is complete.
    private readonly Dictionary<AnchorName, (JsonNode? Value, int Nodes, int Height)?> _anchors = [];
    private int _nodes;
    private int _deepest;
    private int _anchorCount;

    /// <exception cref="YamlException">The text is not YAML, is too large, or breaks the rules. The exception has the line and the cause.</exception>
    public YamlTree(string text, YamlRules rules)
    {
        (_text, _isStrict, _scanner) = (text, rules == YamlRules.Settings, new(new StringReader(text)));
        _parser = new(_scanner);
        Next();
        if (Next() is not DocumentStart)
            return;
        Root = Read(Next(), depth: 0);
        while (_isStrict && Next() is not StreamEnd and var next)
        {
            if (next is NodeEvent and not Scalar { Value: "" })
                throw Error(next, "this line is in a second YAML document, which would be ignored: move its settings into the first document, and remove the `---` [yaml-second-document]");
        }
    }

    public JsonNode? Root { get; }

    /// <summary>The top-level keys, and whether each one's value defines an anchor.</summary>
    public IReadOnlyList<(string Name, long Line, bool HasAnchor)> Keys => _keys;

    private ParsingEvent Next()
    {
        try
        {
            _parser.MoveNext();
            return _parser.Current!;
        }
        catch (YamlException e) when (FindInvisible(e.Start.Line) is ({ } cause, var at))
        {
            throw new YamlException(at, at, cause, e);
        }
        catch (YamlException e) when (e.End == Mark.Empty)
        {
            // The error about a tab has no position.
            throw new YamlException(_scanner.CurrentPosition, _scanner.CurrentPosition, e.Message, e);
        }
        catch (Exception e) when (e is InvalidOperationException or ArgumentException)
        {
            // The parser has no exception of its own for some errors.
            var at = _parser.Current?.End ?? Mark.Empty;
            throw new YamlException(at, at, "the text from here on cannot be parsed", e);
        }
    }

    // The parser takes such a character for the start of a value, and may fail only some lines later.
    private (string? Cause, Mark At) FindInvisible(long failedLine) => (
        from line in _text.Split('\n').Index().Take((int)failedLine).Skip((int)(_parser.Current?.End.Line ?? 1) - 1)
        let cause = YamlMisreading.DescribeInvisible(line.Item)
        where cause is not null
        select (cause, new Mark(0, line.Index + 1, 1))).FirstOrDefault();

    private JsonNode? Read(ParsingEvent start, int depth)
    {
        if (start is AnchorAlias alias)
            return Expand(alias, depth);
        // The parser lets a few misplaced colons pass, and then ends a mapping where a value is due.
        var node = start as NodeEvent ?? throw Error(start, "a colon on this line or the one before has no key [yaml-missing-key]");
        if (depth > MaxDepth)
            throw Error(node, "the document is nested too deeply [yaml-too-deep]");
        if (_isStrict && node.Tag is { IsEmpty: false, IsNonSpecific: false } && (node is not Scalar || node.Tag.Value != TextTag))
        {
            // What YAML reads as a tag of the user's own, or as an unknown alias, may be a password without quotes.
            throw Error(node, node is Scalar && node.Tag.IsLocal
                ? "tags are not supported: put a value that starts with `!` in quotes [yaml-tag]"
                : $"the tag {node.Tag.Value} is not supported: write the value without it [yaml-tag]");
        }

        if (_isStrict && node is Scalar { Anchor.IsEmpty: false, Value: "", Style: ScalarStyle.Plain })
            throw Error(node, "a word that starts with `&` is an anchor, so this setting has no value: put the value in quotes [yaml-empty-anchor]");
        if (!node.Anchor.IsEmpty)
            (_anchors[node.Anchor], _anchorCount) = (null, _anchorCount + 1);

        var (nodesBefore, deepestBefore) = (_nodes, _deepest);
        _deepest = depth;
        Count(node, 1 + (node is Scalar { Value.Length: var length } ? length / CharactersPerNode : 0), depth);
        var value = node switch
        {
            Scalar scalar => ReadScalar(scalar),
            MappingStart => ReadMapping(depth),
            _ => ReadList(depth),
        };
        if (!node.Anchor.IsEmpty)
            _anchors[node.Anchor] = (value, _nodes - nodesBefore, _deepest - depth);
        _deepest = Math.Max(_deepest, deepestBefore);
        return value;
    }

    private JsonNode? Expand(AnchorAlias alias, int depth)
    {
        var name = _isStrict ? $"the alias {alias.Value}" : "an alias";
        if (!_anchors.TryGetValue(alias.Value, out var anchor))
            throw Error(alias, "an alias refers to no earlier anchor: put a value that starts with `*` in quotes [yaml-unknown-alias]");
        var (value, nodes, height) = anchor ?? throw Error(alias, $"{name} refers to a node that contains it [yaml-alias-cycle]");
        Count(alias, nodes, depth + height);
        return value?.DeepClone();
    }

    private void Count(ParsingEvent at, int nodes, int depth)
    {
        (_nodes, _deepest) = (_nodes + nodes, Math.Max(_deepest, depth));
        // A long file, such as a kubeconfig with many clusters, has many nodes without any alias.
        if (_nodes > MaxNodes + (_text.Length / 10) || depth > MaxDepth)
            throw Error(at, "the document is too large when its aliases are expanded [yaml-too-large]");
    }

    private JsonArray ReadList(int depth)
    {
        var list = new JsonArray();
        while (Next() is not SequenceEnd and var item)
            list.Add(Read(item, depth + 1));
        return list;
    }

    private JsonObject ReadMapping(int depth)
    {
        var mapping = new JsonObject();
        var merged = new List<JsonObject>();
        while (Next() is not MappingEnd and var key)
        {
            var name = ReadKey(key, depth + 1);
            var anchorsBefore = _anchorCount;
            var value = Read(Next(), depth + 1);
            if (key is Scalar { Style: ScalarStyle.Plain, Value: "<<" })
            {
                IEnumerable<JsonNode?> sources = value is JsonArray list ? list : new[] { value };
                merged.AddRange(sources.Select(source => source as JsonObject
                    ?? throw Error(key, "`<<` can merge only mappings: write `<<: *NAME`, where `&NAME` marks a mapping [yaml-merge]")));
            }
            else if (!mapping.TryAdd(name, value) && _isStrict)
            {
                throw Error(key, $"Duplicate key {name}: merge the two entries, or remove one");
            }
            else if (depth == 0)
            {
                _keys.Add((name, key.Start.Line, _anchorCount > anchorsBefore));
            }
        }

        // A mapping's own keys win over merged keys, and an earlier merge source wins over a later one.
        foreach (var (name, value) in merged.SelectMany(source => source))
            mapping.TryAdd(name, value?.DeepClone());
        return mapping;
    }

    private string ReadKey(ParsingEvent key, int depth)
    {
        var value = Read(key, depth);
        if (value is JsonObject or JsonArray)
            throw Error(key, "a key must be a name [yaml-complex-key]");
        if (key is not Scalar scalar)
            return value?.ToString() ?? "";
        if (_isStrict && scalar.Style == ScalarStyle.Plain && YamlMisreading.DescribeInvisible(scalar.Value) is { } invisible)
            throw Error(key, invisible);
        return scalar.Value;
    }

    private JsonNode? ReadScalar(Scalar scalar)
    {
        if (_isStrict && YamlMisreading.DescribeMisread(scalar.Value, isPlain: scalar.Style == ScalarStyle.Plain) is { } cause)
            throw Error(scalar, cause);
        return scalar is { Style: ScalarStyle.Plain, Tag.IsEmpty: true } ? Typed(scalar.Value) : JsonValue.Create(scalar.Value);
    }

    private static YamlException Error(ParsingEvent at, string message) => new(at.Start, at.End, message);

    private static JsonNode? Typed(string text) => text switch
    {
        "" or "~" or "null" or "Null" or "NULL" => null,
        "true" or "True" or "TRUE" => JsonValue.Create(true),
        "false" or "False" or "FALSE" => JsonValue.Create(false),
        _ when LooksNumeric(text) => Number(text) ?? JsonValue.Create(text),
        _ => JsonValue.Create(text),
    };

    private static bool LooksNumeric(string text) => char.IsAsciiDigit(text[0]) || text[0] is '-' or '+' or '.';

    private static JsonNode? Number(string text)
    {
        try
        {
            // Keeps the text as it was written: 1.10 stays 1.10.
            return JsonNode.Parse(text);
        }
        catch (JsonException)
        {
            return text.StartsWith("0x", StringComparison.Ordinal)
                && long.TryParse(text.AsSpan(2), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var hex)
                ? JsonValue.Create(hex)
                : null;
        }
    }
}
