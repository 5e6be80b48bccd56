using System.Text.Json.Nodes;

namespace RedisInfra.Stacks;

/// <summary>A Pulumi project: its <c>Pulumi.yaml</c> and its directory.</summary>
internal sealed record ProjectFile(string Directory, string Name, SettingsDocument Document)
{
    public const string FileName = "Pulumi.yaml";

    private static readonly string[] s_pulumiFileNames = [FileName, "Pulumi.yml", "Pulumi.json"];

    /// <summary>The minimal project file that this CLI needs. The Pulumi CLI also needs a program beside it.</summary>
    public string StarterText => StarterTextOf(Name);

    public string StateDirectory => Path.Combine(Directory, StateFolder.Name);

    public string StackFile(string stack) => Path.Combine(
        Directory, YamlFile.Text(Document.Yaml, "stackConfigDir", Document.Path) ?? "", $"Pulumi.{stack}{Path.GetExtension(Document.Path)}");

    /// <summary>The values for keys that a stack leaves out, by full key: <c>default:</c>, <c>value:</c>, or the value itself.</summary>
    public IEnumerable<KeyValuePair<string, JsonNode>> Defaults =>
        from entry in Document.Yaml["config"] as JsonObject ?? []
        let value = entry.Value is JsonObject schema ? schema["value"] ?? schema["default"] : entry.Value
        where value is not null
        select KeyValuePair.Create(ConfigOverride.Namespaced(entry.Key, Name), value.DeepClone());

    /// <summary>Finds the project in the given directory or its nearest ancestor.</summary>
    /// <exception cref="CommandException">There is no project.</exception>
    public static ProjectFile Find(string workingDirectory) => TryFind(workingDirectory) ?? throw CommandException.Usage(
        "no-project",
        $"no {FileName} in {workingDirectory} or above it: run redisinfra inside the project, pass its directory with --cwd, or create a project with `redisinfra init`");

    /// <summary>Like <see cref="Find"/>, but returns null if there is no project.</summary>
    public static ProjectFile? TryFind(string workingDirectory)
    {
        for (var directory = new DirectoryInfo(workingDirectory); directory is not null; directory = directory.Parent)
        {
            var path = Path.Combine(directory.FullName, FileName);
            if (File.Exists(path))
                return Read(path);
        }

        return null;
    }

    /// <summary>Returns a project whose <see cref="StarterText"/> has not been written yet.</summary>
    public static ProjectFile New(string directory, string name = "redisinfra") =>
        new(directory, name, SettingsDocument.Parse(StarterTextOf(name), Path.Combine(directory, FileName)));

    /// <summary>Reads the project in a directory, in any format that Pulumi accepts. Returns null if there is no project file.</summary>
    public static ProjectFile? In(string directory) =>
        s_pulumiFileNames.Select(name => Path.Combine(directory, name)).FirstOrDefault(File.Exists) is { } path ? Read(path) : null;

    /// <summary>Returns the name of the project in a directory, which is the namespace of its own keys. Null if there is no readable project file.</summary>
    public static string? NameIn(string directory)
    {
        try
        {
            return In(directory)?.Name;
        }
        catch (CommandException)
        {
            return null;
        }
    }

    private static string StarterTextOf(string name) => $"name: {name}\nruntime: dotnet\n";

    private static ProjectFile Read(string path)
    {
        var document = SettingsDocument.Read(path);
        return document.Yaml["name"] is JsonValue name && name.TryGetValue<string>(out var text) && text.Length > 0
            ? new(Path.GetDirectoryName(path)!, text, document)
            : throw CommandException.Usage("missing", $"{path}: name: missing: write the project's name, as in `name: redisinfra`");
    }
}
