using RedisInfra.Cli.Commands;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>No two projects of <c>init</c> share a name, because a restore would take each other's backups for its predecessor's.</summary>
public sealed class NewProjectNameTests
{
    [Theory]
    [InlineData("Shop", "shop")]
    [InlineData("2027 Café: #redis!", "caf----redis")]
    [InlineData("日本", "redis")]
    [InlineData("a-directory-with-a-very-long-name", "a-directory-with-a-v")]
    public void The_name_has_the_directorys_plain_characters_and_is_never_repeated(string directory, string readable)
    {
        var path = Path.Combine(Path.GetTempPath(), directory);

        Assert.Matches($"^{readable}-[0-9a-f]{{8}}$", NewProjectName.For(path));
        Assert.NotEqual(NewProjectName.For(path), NewProjectName.For(path));
    }

    [Fact]
    public async Task Init_names_a_project_once()
    {
        using var rig = new ProjectRig();
        File.Delete(rig.PathOf(ProjectFile.FileName));

        Assert.Equal(0, await rig.RunAsync("init"));
        var name = ProjectFile.NameIn(rig.PathOf(""));
        Assert.Equal(0, await rig.RunAsync("init", "--stack", "second"));

        Assert.Matches("-[0-9a-f]{8}$", name);
        Assert.Equal(name, ProjectFile.NameIn(rig.PathOf("")));
    }
}
