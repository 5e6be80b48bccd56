using System.Diagnostics;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>The shell helpers that the local platform's scripts share.</summary>
[Runs(Needs.Linux)]
public sealed class LocalScriptTests
{
    [Fact]
    public async Task Eventually_times_out_by_the_clock_even_if_checks_are_slow()
    {
        var looks = await Run("looks() { echo look; sleep 0.5; false; }; eventually 1 looks || echo 'gives up'");
        Assert.InRange(looks.Length, 2, 8);
        Assert.Equal("gives up", looks[^1]);
    }

    [Fact]
    public async Task Eventually_returns_as_soon_as_the_check_passes() =>
        Assert.Equal(["look", "look", "goes on"], await Run("looks() { echo look; [ -n \"${seen-}\" ] || { seen=yes; false; }; }; eventually 60 looks && echo 'goes on'"));

    [Fact]
    public async Task A_log_is_trimmed_while_its_process_runs() => Assert.Equal(["short", "watched no longer"], await Run("""
        mkdir run; head -c 3000000 /dev/zero >run/log
        sleep 60 >/dev/null & process=$!
        LOG_BYTES=1000000 TRIM_SECONDS=0.1
        bound_log "$process" & watcher=$!
        is_short() { [ "$(wc -c <run/log)" -eq 0 ] && [ "$(wc -c <run/log.old)" -eq 1000000 ]; }
        eventually 30 is_short && echo short
        kill "$process"; wait "$process" || :
        wait "$watcher" || :
        echo 'watched no longer'
        """));

    [Theory]
    [InlineData("local.sh damage")]
    [InlineData("local.sh rehearse")]
    [InlineData("local.sh formed")]
    public async Task The_variables_of_the_operators_shell_do_not_reach_the_node_scripts(string command)
    {
        var variables = await Run($"""
            echo env | tee node.sh >rehearse.sh; mkdir conf; : >conf/deployment.env
            CONF_DIR=/other TLS=yes REDISCLI_AUTH=other REDISINFRA_DELETES_DATA=true sh {command} "$PWD"
            """);

        Assert.Contains("REDISINFRA_DELETES_DATA=true", variables);
        Assert.DoesNotContain(variables, variable => variable.Split('=')[0] is "CONF_DIR" or "TLS" or "REDISCLI_AUTH");
    }

    private static async Task<string[]> Run(string commands)
    {
        var folder = Directory.CreateTempSubdirectory("redisinfra-scripts-");
        try
        {
            foreach (var (name, text) in NodeScripts.All.AddRange(NodeScripts.Read(typeof(LocalPlatform).Assembly)))
                await File.WriteAllTextAsync(Path.Combine(folder.FullName, name), text);
            var start = new ProcessStartInfo("sh", ["-c", $". ./lib.sh; . ./process.sh; {commands}"])
            {
                WorkingDirectory = folder.FullName,
                Environment = { ["NODE_HOME"] = folder.FullName },
                RedirectStandardOutput = true,
                UseShellExecute = false,
            };
            using var process = Process.Start(start)!;
            return (await process.StandardOutput.ReadToEndAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
