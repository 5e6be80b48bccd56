using RedisInfra.Backups;

namespace RedisInfra.DayTwo;

/// <summary>Finds the RDB files that the values of <c>--from</c> name: files, folders, and patterns that no shell has expanded.</summary>
internal static class ImportFiles
{
    // The default would pass over a folder that cannot be read, and so over its shards.
    private static readonly EnumerationOptions s_oneFolder = new() { IgnoreInaccessible = false };
    private static readonly EnumerationOptions s_allFolders = new() { IgnoreInaccessible = false, RecurseSubdirectories = true };

    /// <summary>Returns the files' full paths, or else the one server that is named.</summary>
    /// <param name="pathOf">Makes a full path of what the user typed.</param>
    /// <exception cref="CommandException">A value names nothing, or a server is not the only value.</exception>
    public static (List<string> Files, ImportSource? Server) Resolve(IReadOnlyList<string> values, string directory, Func<string, string> pathOf)
    {
        var files = new List<string>();
        foreach (var text in values.Select(ImportUrl.Unquote))
        {
            // An unset variable must not stand for the working directory.
            var path = text.Length > 0 ? pathOf(text) : throw ImportUrl.Invalid("is empty. Write the path of an RDB file, or a server's URL");
            if (!ImportUrl.IsSocketPath(text) && Find(path) is [_, ..] found)
            {
                files.AddRange(found);
                continue;
            }

            if (ImportUrl.Parse(text, directory) is { } server)
            {
                return values.Count == 1
                    ? (files, server)
                    : throw ImportUrl.Invalid("takes either RDB files or one server, in quotes. For a cluster, name any one of its nodes");
            }

            ImportUrl.RequireFileForm(path);
            files.Add(HasWildcard(text) ? throw CommandException.Failed("invalid-url", $"--from: no file matches {text}") : path);
        }

        return (files, null);
    }

    private static bool HasWildcard(string text) => text.AsSpan().ContainsAny('*', '?');

    private static List<string> Find(string path)
    {
        try
        {
            return [.. Expand(Path.TrimEndingDirectorySeparator(path)).SelectMany(FilesOf)];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException or NotSupportedException)
        {
            throw CommandException.Failed("file-unreadable", $"--from: {e.Message}");
        }
    }

    private static IEnumerable<string> Expand(string path)
    {
        if (Path.Exists(path))
            return [path];
        if (!HasWildcard(path) || Path.GetDirectoryName(path) is not { } parent)
            return [];
        return Expand(parent).Where(Directory.Exists).SelectMany(folder => Directory.EnumerateFileSystemEntries(folder, Path.GetFileName(path), s_oneFolder));
    }

    private static IEnumerable<string> FilesOf(string path) => Directory.Exists(path)
        ? new DirectoryInfo(path).EnumerateFiles("*", s_allFolders).Where(SnapshotFile.IsExport).Select(file => file.FullName)
        : [path];
}
