using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.RepresentationModel;

namespace RedisInfra.Stacks;

/// <summary>Edits one value in YAML text, and preserves the remaining formatting and comments.</summary>
internal static class YamlEdit
{
    /// <param name="text">A valid YAML document.</param>
    /// <param name="path">The keys from the document's root. Missing keys are added.</param>
    /// <param name="value">A scalar, or a flow-style list or mapping. It replaces the existing value.</param>
    /// <exception cref="FormatException">The value cannot be edited safely. The message gives the reason.</exception>
    public static string Set(string text, ReadOnlySpan<string> path, string value)
    {
        var node = Root(text);
        if (node is null)
            return $"{text}{Snippet(path, value)}\n";
        for (var depth = 0; depth < path.Length; depth++)
        {
            var key = path[depth];
            if (node is not YamlMappingNode map)
                return Replace(text, node, Nested(path[depth..], value)); // a key without a value
            var (name, child) = Find(map, key);
            if (name is null)
                return Insert(text, map, Snippet(path[depth..], value));
            node = child!;
        }

        var replaces = node is YamlScalarNode || value[0] is '{' or '[' || IsSecure(node);
        return replaces ? Replace(text, node, value) : throw new FormatException($"{path[^1]} has more than one value [not-a-single-value]");
    }

    /// <summary>Removes a key, its value, and the rest of that line.</summary>
    /// <exception cref="FormatException">The key is missing, or its value is a YAML alias.</exception>
    public static string Remove(string text, ReadOnlySpan<string> path)
    {
        var node = Root(text);
        YamlMappingNode? map = null;
        YamlNode? name = null;
        foreach (var key in path)
        {
            map = node as YamlMappingNode ?? throw new FormatException($"there is no {key} [not-set]");
            (name, node) = Find(map, key);
            if (name is null)
                throw new FormatException($"there is no {key} [not-set]");
        }

        return RemoveEntry(text, map!, (int)name!.Start.Index, EndOf(text, node!));
    }

    /// <param name="start">The index at which the entry's key starts.</param>
    /// <param name="end">The index at which the entry's value ends.</param>
    private static string RemoveEntry(string text, YamlMappingNode map, int start, int end)
    {
        var isFlow = map.Style == MappingStyle.Flow;
        if (map.Children.Count == 1)
            return isFlow ? text[..start] + text[end..].TrimStart(' ') : $"{text[..start]}{{}}{text[end..]}";

        var nextKey = map.Children.Select(c => (int)c.Key.Start.Index).Where(index => index > start).DefaultIfEmpty(-1).Min();
        if (isFlow)
        {
            if (nextKey > 0)
                return text.Remove(start, nextKey - start);
            var commaBefore = text.LastIndexOf(',', start);
            return text.Remove(commaBefore, end - commaBefore);
        }

        var lineStart = text.LastIndexOf('\n', start) + 1;
        if (!string.IsNullOrWhiteSpace(text[lineStart..start]))
            return text.Remove(start, nextKey - start); // the first key of a list item
        var lineBreak = text.IndexOf('\n', end);
        var nextLineStart = lineBreak < 0 ? text.Length : lineBreak + 1;
        return text.Remove(lineStart, nextLineStart - lineStart);
    }

    private static YamlNode? Root(string text)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(text));
        return stream.Documents.Count == 0 ? null : stream.Documents[0].RootNode;
    }

    private static (YamlNode? Key, YamlNode? Value) Find(YamlMappingNode map, string key)
    {
        var (name, value) = map.Children.FirstOrDefault(c => c.Key is YamlScalarNode scalar && scalar.Value == key);
        // An alias resolves to its anchor's node, which starts before the key.
        if (name is not null && value.Start.Index < name.End.Index)
            throw new FormatException($"{key} is a YAML alias [yaml-alias]");
        return (name, value);
    }

    private static bool IsSecure(YamlNode node) => node is YamlMappingNode { Children: [{ Key: YamlScalarNode { Value: "secure" } }] };

    private static string Replace(string text, YamlNode node, string value)
    {
        var (start, end) = ((int)node.Start.Index, EndOf(text, node));
        var before = text[..start].TrimEnd();
        return (before is [.., ':'] ? $"{before} " : text[..start]) + value + text[end..];
    }

    /// <summary>Returns the index at which a value's text ends. YamlDotNet reports a block's end as the start of the next node.</summary>
    private static int EndOf(string text, YamlNode node)
    {
        switch (node)
        {
            case YamlMappingNode { Style: not MappingStyle.Flow, Children: { Count: > 0 } children }:
                return EndOfLast(text, children[^1].Value, children[^1].Key.End.Index);
            case YamlSequenceNode { Style: not SequenceStyle.Flow, Children: { Count: > 0 } items }:
                return EndOfLast(text, items[^1], node.Start.Index);
            case YamlMappingNode or YamlSequenceNode:
                return EndOfFlow(text, node.Start.Index);
            default:
                var end = (int)node.End.Index;
                while (end > node.Start.Index && char.IsWhiteSpace(text[end - 1]))
                    end--;
                return end;
        }
    }

    private static int EndOfLast(string text, YamlNode last, long after) =>
        last.Start.Index >= after ? EndOf(text, last) : throw new FormatException("the value ends in a YAML alias [yaml-alias]");

    // A flow node only knows where it opens, so parse on to the event for its closing bracket.
    private static int EndOfFlow(string text, long start)
    {
        var parser = new Parser(new StringReader(text));
        var open = 0;
        while (parser.MoveNext())
        {
            if (parser.Current!.Start.Index < start)
                continue;
            open += parser.Current.NestingIncrease;
            if (open == 0)
                break;
        }

        return (int)parser.Current!.Start.Index + 1;
    }

    private static string Insert(string text, YamlMappingNode map, string snippet)
    {
        if (map.Children.Any(c => c.Key is YamlScalarNode { Value: "<<" }))
            throw new FormatException("the new key could override values merged in with `<<` [yaml-merge]");
        if (map.Children.Count == 0)
            return text.Insert((int)map.Start.Index + 1, $" {snippet} ");
        var first = map.Children[0].Key.Start;
        var newLine = text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
        var separator = map.Style == MappingStyle.Flow ? ", " : newLine + new string(' ', (int)first.Column - 1);
        return text.Insert((int)first.Index, snippet + separator);
    }

    private static string Snippet(ReadOnlySpan<string> path, string value) =>
        $"{YamlFlow.Text(path[0])}: {(path.Length == 1 ? value : Nested(path[1..], value))}";

    private static string Nested(ReadOnlySpan<string> path, string value) => $"{{ {Snippet(path, value)} }}";
}
