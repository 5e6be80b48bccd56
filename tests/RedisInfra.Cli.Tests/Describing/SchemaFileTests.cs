using RedisInfra.Cli.Tests.Commands;
using RedisInfra.Stacks;
using RedisInfra.Stacks.Tests;

namespace RedisInfra.Cli.Tests.Describing;

/// <summary>The repository's schema file is current, and its stack files conform to it.</summary>
[Runs(Needs.Linux)]
public sealed class SchemaFileTests
{
    public static TheoryData<string> StackFiles { get; } =
        [.. Directory.EnumerateFiles(Repository.Path(""), "Pulumi.*.yaml").Select(path => Path.GetFileName(path)!).Order(StringComparer.Ordinal)];

    /// <summary><c>ACCEPT=1</c> regenerates the file.</summary>
    [Fact]
    public async Task The_schema_in_the_repository_is_what_the_command_prints()
    {
        using var rig = new CommandRig();
        Assert.Equal(0, await rig.RunAsync("schema"));
        if (Environment.GetEnvironmentVariable("ACCEPT") == "1")
            await File.WriteAllTextAsync(Repository.Path("redisinfra.schema.json"), rig.Out);
        Assert.True(Repository.Read("redisinfra.schema.json") == rig.Out, "settings have changed: ACCEPT=1 regenerates redisinfra.schema.json");
    }

    [Theory]
    [MemberData(nameof(StackFiles))]
    public void A_stack_file_names_the_schema_and_conforms_to_it(string name)
    {
        Assert.StartsWith("# yaml-language-server: $schema=redisinfra.schema.json\n", Repository.Read(name), StringComparison.Ordinal);
        Assert.Equal("", StackSchemaValidator.ErrorsOf(YamlFile.Read(Repository.Path(name))));
    }
}
