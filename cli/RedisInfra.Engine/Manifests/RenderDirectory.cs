using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Verification;

namespace RedisInfra.Engine.Manifests;

/// <summary>The output directory of a rendering. Each rendering removes the files of the previous one that are no longer needed.</summary>
internal sealed class RenderDirectory(string path)
{
    /// <summary>The file that lists the rendered files, so that other files are never overwritten or deleted.</summary>
    private const string ListFile = ".rendered";

    /// <exception cref="CommandException">A file would be overwritten that redisinfra did not render.</exception>
    public void Write(IReadOnlyCollection<RenderedFile> files)
    {
        Directory.CreateDirectory(path);
        var before = File.Exists(PathOf(ListFile)) ? File.ReadAllLines(PathOf(ListFile)) : [];
        var foreignFiles = files.Select(f => f.Name).Where(n => File.Exists(PathOf(n))).Except(before, StringComparer.Ordinal).ToList();
        if (foreignFiles.Count > 0)
            throw CommandException.Usage("foreign-file", $"--out {path}: {foreignFiles[0]} already exists and was not rendered by redisinfra: choose another directory");

        // Update the list first. A crash then leaves extra names in it, instead of rendered files that it lacks.
        var names = files.Select(f => f.Name).Order(StringComparer.Ordinal).ToList();
        WriteList(before.Union(names, StringComparer.Ordinal));
        foreach (var gone in before.Except(names, StringComparer.Ordinal))
            File.Delete(PathOf(gone));
        var secrets = files.Where(file => file.Secret).Select(file => $"/{file.Name}");
        GitIgnore.Set(path, [.. secrets.SelectMany(name => new[] { name, name + PrivateFile.TemporarySuffix })]);
        foreach (var file in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(PathOf(file.Name))!);
            File.Delete(PathOf(file.Name)); // never write a secret into an existing file that others may read
            if (file.Secret)
                PrivateFile.Replace(PathOf(file.Name), Encoding.UTF8.GetBytes(file.Text));
            else
                File.WriteAllText(PathOf(file.Name), file.Text);
        }

        WriteList(names);
    }

    /// <summary>Returns whether the last rendering wrote a file, even if it is gone now, as an ignored file is in a fresh clone.</summary>
    public bool Lists(string name) => File.Exists(PathOf(ListFile)) && File.ReadLines(PathOf(ListFile)).Contains(name, StringComparer.Ordinal);

    /// <summary>Reads a rendered manifest. Returns null if the file is missing, or if another tool has rewritten it, as SOPS does.</summary>
    public JsonObject? Read(string name)
    {
        if (!File.Exists(PathOf(name)))
            return null;
        var text = File.ReadAllText(PathOf(name)).Replace("\r\n", "\n", StringComparison.Ordinal); // Git may have converted it
        if (!text.StartsWith(KubernetesWriter.Header, StringComparison.Ordinal))
            return null;
        var manifest = YamlFile.Parse(text, PathOf(name), YamlRules.Foreign);
        return manifest.ContainsKey("sops") ? null : manifest;
    }

    private void WriteList(IEnumerable<string> names) => File.WriteAllText(PathOf(ListFile), string.Concat(names.Select(name => $"{name}\n")));

    private string PathOf(string name) => Path.Combine(path, name);
}
