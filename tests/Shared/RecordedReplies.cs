namespace RedisInfra.Tests;

/// <summary>The replies that tests/replies/record.sh recorded from real servers.</summary>
internal static class RecordedReplies
{
    public const string DefaultServer = "redis-8.8";

    public static string Folder { get; } = Path.Combine(AppContext.BaseDirectory, "replies");

    public static IReadOnlyList<string> Servers { get; } = [DefaultServer, "redis-7.0", "valkey-9.1"];

    public static string Text(string name, string server = DefaultServer) => File.ReadAllText(Path.Combine(Folder, server, $"{name}.txt"));

    /// <summary>Returns an <c>INFO</c> reply of the default server.</summary>
    /// <param name="changes">Separated by spaces. <c>NAME:VALUE</c> replaces or adds a field, and <c>NAME=VALUE</c> changes the replica's entry.</param>
    public static string Info(string name, string changes = "")
    {
        var lines = Text(name).Split('\n').ToList();
        foreach (var change in changes.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var prefix = change[..(change.AsSpan().IndexOfAny(':', '=') + 1)];
            bool IsChanged(string item) => item.StartsWith(prefix, StringComparison.Ordinal);
            lines = prefix.EndsWith(':')
                ? [.. lines.Where(line => !IsChanged(line)), change]
                : lines.ConvertAll(line => string.Join(',', line.Split(',').Select(item => IsChanged(item) ? change : item)));
        }

        return string.Concat(lines.Select(line => $"{line}\r\n"));
    }

    /// <summary>Returns a reply of the default server that alternates between names and values, with other values for some names.</summary>
    public static string[] Pairs(string name, params (string Name, string Value)[] changes)
    {
        var lines = Text(name).TrimEnd('\n').Split('\n');
        foreach (var change in changes)
            lines[Array.IndexOf(lines, change.Name) + 1] = change.Value;
        return lines;
    }
}
