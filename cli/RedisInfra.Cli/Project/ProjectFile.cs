using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Project;

/// <summary>The project: <c>Pulumi.yaml</c> and the directory it stands in.</summary>
internal sealed record ProjectFile(string Directory, string Name, JsonObject Yaml)
{
    public const string FileName = "Pulumi.yaml";

    /// <summary>All that this command needs of a project; the Pulumi CLI wants a program beside it.</summary>
    public const string FirstText = "name: redisinfra\nruntime: dotnet\n";

    public string StateDirectory => Path.Combine(Directory, StateFolder.Name);

    public string StackFile(string stack) => Path.Combine(
        Directory, YamlFile.Text(Yaml, "stackConfigDir", Path.Combine(Directory, FileName)) ?? "", $"Pulumi.{stack}.yaml");

    /// <summary>The project of the nearest directory upwards that has one.</summary>
    /// <exception cref="CliException">There is none.</exception>
    public static ProjectFile Find(string workingDirectory) => TryFind(workingDirectory) ?? throw CliException.Usage(
        "no-project",
        $"no {FileName} in {workingDirectory} or above it: run redisinfra inside the project, pass its directory with --cwd, or create a project with `redisinfra init`");

    /// <summary>As <see cref="Find"/>; null where there is none.</summary>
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

    /// <summary>One that <see cref="FirstText"/> is to be written for.</summary>
    public static ProjectFile New(string directory) => new(directory, "redisinfra", YamlFile.Parse(FirstText, FileName));

    private static ProjectFile Read(string path)
    {
        var yaml = YamlFile.Read(path);
        return yaml["name"] is JsonValue name && name.TryGetValue<string>(out var text) && text.Length > 0
            ? new(Path.GetDirectoryName(path)!, text, yaml)
            : throw CliException.Usage("missing", $"{path}: name: missing: write the project's name, as in `name: redisinfra`");
    }
}
