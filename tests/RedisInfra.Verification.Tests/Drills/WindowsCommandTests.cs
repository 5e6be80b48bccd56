using System.ComponentModel;

namespace RedisInfra.Verification.Tests;

/// <summary>How stored commands become programs and arguments on Windows.</summary>
public sealed class WindowsCommandTests
{
    [Fact]
    public void Programs_with_literal_arguments_need_no_shell()
    {
        var commands = SimpleCommands.Parse("""az rest --query '{"a": b || `0`}' && HOST='it'\''s' exec docker "a b" ''""")!.Value;
        Assert.Equal(["az", "rest", "--query", """{"a": b || `0`}"""], commands[0].Words.ToArray());
        Assert.Equal(["docker", "a b", ""], commands[1].Words.ToArray());
        Assert.Equal("it's", commands[1].Environment["HOST"]);
    }

    [Theory]
    [InlineData("a | b")]
    [InlineData("a \"$B\"")]
    [InlineData("a <file")]
    [InlineData("a &&")]
    [InlineData("a 'b")]
    [InlineData("exit 1")]
    public void Other_text_needs_a_shell(string text) => Assert.Null(SimpleCommands.Parse(text));

    [Fact]
    public void Operators_in_the_arguments_of_a_batch_file_stay_inside_quotes()
    {
        Assert.Equal("/d /v:off /s /c \"az.cmd \"{\"\"a\"\": b || c}\" \"d\\\\\"\"", BatchFile.CommandLineOf("az.cmd", ["{\"a\": b || c}", "d\\"]));
        Assert.Throws<Win32Exception>(() => BatchFile.CommandLineOf("az.cmd", ["%PATH%"]));
    }

    [Fact]
    public void A_program_is_looked_up_with_the_extensions_that_can_be_started() =>
        Assert.Equal(["az.exe", "az.cmd"], ProgramPath.WindowsNamesOf("az", ".EXE;.VBS;.CMD"));
}
