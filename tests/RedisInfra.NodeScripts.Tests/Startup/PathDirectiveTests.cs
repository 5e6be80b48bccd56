using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A node's directory may have any name that a user gives a project's folder.</summary>
public sealed class PathDirectiveTests
{
    public static TheoryData<string> Shells => Functions.Shells;

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task Quotes_in_a_path_are_escaped_for_the_configuration(string shell)
    {
        const string Script = """path_directive dir '/shop "new" & $old/data' >&2""";

        Assert.Equal("dir \"/shop \\\"new\\\" & $old/data\"", await Functions.Run(shell, Script));
    }
}
