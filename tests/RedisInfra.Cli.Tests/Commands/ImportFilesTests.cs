namespace RedisInfra.Cli.Tests.Commands;

/// <summary>Each way to name the files of an export finds all of them, or fails.</summary>
public sealed class ImportFilesTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("redisinfra-export-").FullName;

    public ImportFilesTests()
    {
        string[] snapshots = ["export/a.rdb", "export/b.RDB.gz", "export/blob", "nodes/1/dump.rdb", "nodes/2/dump.rdb"];
        foreach (var name in snapshots.Concat(["export/a.rdb.md5", "export/notes"]))
        {
            var path = Path.Combine(_root, name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, snapshots.Contains(name) ? "REDIS0010" : "some text");
        }
    }

    [Theory]
    [InlineData("export", "export/a.rdb export/b.RDB.gz export/blob")]
    [InlineData("nodes/", "nodes/1/dump.rdb nodes/2/dump.rdb")]
    [InlineData("'nodes/*/dump.rdb'", "nodes/1/dump.rdb nodes/2/dump.rdb")]
    [InlineData("export/?.rdb nodes/1", "export/a.rdb nodes/1/dump.rdb")]
    public void Files_folders_and_patterns_are_expanded(string values, string expected)
    {
        var files = Resolve(values).Select(file => Path.GetRelativePath(_root, file).Replace('\\', '/'));
        Assert.Equal(expected.Split(' '), files.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("")]
    [InlineData("export nodes/*.rdb")]
    [InlineData("export missing")]
    [InlineData("export redis://localhost")]
    [InlineData("redis://localhost hunter2")]
    public void A_value_that_names_no_file_is_refused(string values)
    {
        var error = Assert.Throws<CommandException>(() => Resolve(values));

        Assert.Equal("invalid-url", error.Code);
        Assert.DoesNotContain("hunter2", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_mistyped_option_is_not_taken_for_a_file()
    {
        using var rig = new ProjectRig();
        Assert.Equal(2, await rig.RunAsync("import", "--deployment", "cache", "--from", "a.rdb", "b.rdb", "--overwrit"));
        MessageAssert.Contains("--overwrit: ... --overwrite", rig.Error);
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    private List<string> Resolve(string values) => ImportFiles.Resolve(values.Split(' '), _root, text => Path.GetFullPath(text, _root)).Files;
}
