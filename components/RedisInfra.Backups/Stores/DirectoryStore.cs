using System.Collections.Immutable;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Stores backups in a local directory. Only the owner may read the files, because they contain all of the deployment's data.</summary>
internal sealed class DirectoryStore(string directory) : IBackupStore
{
    private const string PartialSuffix = ".partial";

    /// <summary>Matches the folders of a deployment's backups and archived hours, whose names start with the year.</summary>
    private const string DatedFolders = "/[0-9][0-9][0-9][0-9]*/";

    public string Address => directory;

    public Task WriteAsync(string name, Stream content, CancellationToken stop) => WrapErrorsAsync(name, "be written", async path =>
    {
        PrivateFile.CreateDirectory(Path.GetDirectoryName(path)!);

        // The store's own directory may be any of the user's, such as the project's.
        if (name.Split('/') is [var stack, var deployment, _, _, ..])
            GitIgnore.Set(Path.Combine(directory, stack, deployment), DatedFolders);
        try
        {
            await using (var file = PrivateFile.Open(path + PartialSuffix, FileMode.Create))
            {
                await content.CopyToAsync(file, stop);
                file.Flush(flushToDisk: true);
            }

            PrivateFile.Move(path + PartialSuffix, path);
            return true;
        }
        catch
        {
            File.Delete(path + PartialSuffix);
            throw;
        }
    });

    public Task<Stream> ReadAsync(string name, CancellationToken stop) =>
        WrapErrorsAsync(name, "be read", path => Task.FromResult<Stream>(File.OpenRead(path)));

    public Task<ImmutableArray<string>> ListAsync(string path, CancellationToken stop) =>
        WrapErrorsAsync(path, "be listed", root => Task.FromResult(ListFiles(root)));

    public Task DeleteAsync(string name, CancellationToken stop) => WrapErrorsAsync(name, "be deleted", path =>
    {
        File.Delete(path);
        DeleteEmptyParents(path);
        return Task.FromResult(true);
    });

    private ImmutableArray<string> ListFiles(string root)
    {
        if (!Directory.Exists(root))
            return [];
        var files = Directory.EnumerateFiles(root, "*", SearchOption.AllDirectories).Where(file => Path.GetFileName(file) != GitIgnore.FileName);
        return [.. files.Select(file => Path.GetRelativePath(directory, file).Replace(Path.DirectorySeparatorChar, '/')).Order(StringComparer.Ordinal)];
    }

    /// <summary>Deletes the empty folders above a deleted file, but not the store's own directory.</summary>
    private void DeleteEmptyParents(string path)
    {
        var folder = Path.GetDirectoryName(path)!;
        while (folder.Length > directory.Length && GitIgnore.DeleteIfUnused(folder))
            folder = Path.GetDirectoryName(folder)!;
    }

    private async Task<T> WrapErrorsAsync<T>(string name, string what, Func<string, Task<T>> work)
    {
        var path = Path.Combine(directory, name);
        try
        {
            return await work(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{path} can't {what}: {e.Message}", e);
        }
    }
}
