using System.Diagnostics;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

[Runs(Needs.Linux)]
public sealed class InstalledScriptsTests
{
    private const string Bash = "/bin/bash";

    // Fails if a here-document or a quoted string has a line that is blank or looks like a comment. The indentation of Lua in a string does not matter.
    [Fact]
    public async Task Compacting_changes_nothing_that_a_shell_parses()
    {
        Requires.That(File.Exists(Bash), "bash is not installed");
        foreach (var source in InstalledScripts.Sources.Values)
            Assert.Equal(await ParseAsync(source), await ParseAsync(string.Join('\n', ScriptPacker.Compact(source))));
    }

    [Theory]
    [InlineData("node.sh")]
    [InlineData("local.sh")]
    [InlineData("partition.sh")]
    [InlineData("prometheus.sh")]
    public void An_entry_point_sources_no_other_script_and_has_no_function_twice(string entry)
    {
        var lines = InstalledScripts.Join(entry)[entry].Split('\n');
        Assert.DoesNotContain(lines, line => line.StartsWith(". ", StringComparison.Ordinal) && line.Contains(".sh", StringComparison.Ordinal));
        Assert.Distinct(lines.Where(line => line.EndsWith("() {", StringComparison.Ordinal)), StringComparer.Ordinal);
    }

    [Fact]
    public async Task Alone_in_a_directory_node_sh_has_every_function_and_its_help()
    {
        var directory = Directory.CreateTempSubdirectory("redisinfra-joined-");
        try
        {
            await File.WriteAllTextAsync(Path.Combine(directory.FullName, "node.sh"), InstalledScripts.OfNodes["node.sh"]);
            var help = await ChildProcess.RunAsync(["sh", "node.sh"], directory: directory.FullName);
            Assert.Equal(2, help.ExitCode);
            Assert.StartsWith("node.sh start ", help.Error, StringComparison.Ordinal);
            var sourced = await ChildProcess.RunAsync(["sh", "-c", "set -- functions; . ./node.sh; command -v log && command -v rebalance"], directory: directory.FullName);
            Assert.Equal("log\nrebalance\n", sourced.Output);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    /// <summary>Returns the script as bash prints it after parsing it as the body of a function, which never runs.</summary>
    private static async Task<string> ParseAsync(string script)
    {
        using var bash = Process.Start(new ProcessStartInfo(Bash) { RedirectStandardInput = true, RedirectStandardOutput = true, UseShellExecute = false })!;
        var parsed = bash.StandardOutput.ReadToEndAsync();
        await bash.StandardInput.WriteAsync($"script() {{\n{script}\n}}\ndeclare -f script\n");
        bash.StandardInput.Close();
        await bash.WaitForExitAsync();
        Assert.Equal(0, bash.ExitCode);
        return string.Join('\n', (await parsed).Split('\n').Select(line => line.TrimStart()));
    }
}
