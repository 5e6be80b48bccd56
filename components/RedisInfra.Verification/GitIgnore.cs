using System.Text;

namespace RedisInfra.Verification;

/// <summary>
/// Keeps secrets and data out of git with a <c>.gitignore</c> beside them, which works wherever they are and however the project was created. The
/// rules are a marked block, so that the user's own rules in that file stay.
/// </summary>
internal static class GitIgnore
{
    public const string FileName = ".gitignore";

    /// <summary>The pattern for a directory that has none of the user's files.</summary>
    public const string Everything = "*";

    private const string Begin = "# RedisInfra keeps these secrets and data out of git, and rewrites this block.";
    private const string End = "# End of RedisInfra's block.";

    /// <summary>Returns a file that has only these patterns. It ignores itself, so that git sees no change.</summary>
    public static string TextOf(params IEnumerable<string> patterns) => Block([$"/{FileName}", .. patterns]);

    /// <summary>Replaces our patterns in an existing directory. Call it before writing the files that they match.</summary>
    public static void Set(string directory, params IReadOnlyCollection<string> patterns)
    {
        var path = Path.Combine(directory, FileName);
        var before = Read(path);
        var own = WithoutBlock(before);
        var after = (own.Length, patterns.Count) switch
        {
            (_, 0) => own,
            (0, _) => TextOf(patterns),
            _ => $"{own}{(own.EndsWith('\n') ? "" : "\n")}{Block(patterns)}",
        };
        if (after == before.Replace("\r\n", "\n", StringComparison.Ordinal) || after == before)
            return;
        if (after.Length == 0)
            File.Delete(path);
        else
            Write(path, after);
    }

    /// <summary>Deletes a directory that has nothing but our patterns, and returns whether it did.</summary>
    public static bool DeleteIfUnused(string directory)
    {
        try
        {
            if (Directory.EnumerateFileSystemEntries(directory).Any(entry => Path.GetFileName(entry) != FileName))
                return false;
            var path = Path.Combine(directory, FileName);
            var text = Read(path);
            if (WithoutBlock(text).Length > 0)
                return false;
            File.Delete(path);
            PrivateFile.DeleteEmpty(directory);
            if (!Directory.Exists(directory))
                return true;

            // Another run has begun to use the directory, and may have seen the file before it was deleted.
            if (text.Length > 0)
                Write(path, text);
            return false;
        }
        catch (IOException)
        {
            return false; // another run has deleted it
        }
    }

    private static string Block(IEnumerable<string> patterns) => $"{Begin}\n{string.Concat(patterns.Select(pattern => $"{pattern}\n"))}{End}\n";

    // Latin-1 keeps the user's bytes, whatever their encoding is.
    private static string Read(string path) => File.Exists(path) ? Encoding.Latin1.GetString(PrivateFile.Read(path)) : "";

    // Concurrent runs write the same bytes, so none may lock the file or empty it first.
    private static void Write(string path, string text)
    {
        using var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
        file.Write(Encoding.Latin1.GetBytes(text));
        file.SetLength(file.Position);
    }

    private static string WithoutBlock(string text) =>
        text.Split(Begin, 2) is [var before, var rest] && rest.Split(End, 2) is [_, var after] ? before + after.TrimStart('\r', '\n') : text;
}
