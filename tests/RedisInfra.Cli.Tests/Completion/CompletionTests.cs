using System.Diagnostics;
using RedisInfra.Cli.Tests.Commands;

namespace RedisInfra.Cli.Tests.Completion;

/// <summary>Shell completion, tested in a real bash.</summary>
[Runs(Needs.Linux)]
public sealed class CompletionTests : IDisposable
{
    private readonly ProjectRig _rig = new();

    public CompletionTests()
    {
        _rig["Pulumi.yaml"] = "name: redisinfra\n";
        _rig["Pulumi.local.yaml"] = "config:\n  redisinfra:deployments:\n    # why\n    cache: { topology: { kind: standalone } }\n\n    events:\n      topology: { kind: cluster }\n  redisinfra:environment: staging\n";
        _rig["Pulumi.dev.yaml"] = "config:\n  redisinfra:deployments:\n    other: {}\n";
        Directory.CreateDirectory(_rig.PathOf("below/it"));
    }

    public void Dispose() => _rig.Dispose();

    public static TheoryData<string, string> Lines { get; } = new()
    {
        { "", "up preview" },
        { "st", "status stacks" },
        { "up --sk", "--skip-drills" },
        { "--ver", "--version" },
        { "up --stack ", "dev local" },
        { "up -s d", "dev" },
        { "verify --deployment ", "cache events" },
        { "verify --stack dev --deployment ", "other" },
        { "verify --stack=dev --deployment ", "other" },
        { "verify --drill g", "graceful" },
        { "outputs --format d", "dotenv" },
        { "up -c redisinfra:deployments.", "deployments.cache. deployments.events." },
        { "up -c redisinfra:deployments.cache.memory.p", "deployments.cache.memory.policy=" },
        { "up -c redisinfra:deployments.cache.memory.policy=allkeys-l", "allkeys-lru allkeys-lfu" },
        { "config ", "set get rm" },
        { "config set defaults.memory.", "defaults.memory.limit defaults.memory.maxmemory defaults.memory.policy defaults.memory.replicaBuffer" },
        { "config set defaults.memory.policy no", "noeviction" },
        { "config set --stack dev deployments.", "deployments.other." },
        { "explain topology.q", "topology.quorum" },
        { "status ", "cache events" },
        { "help pre", "preview" },
        { "completion z", "zsh" },
        { "render --out ", "" },
    };

    [Theory]
    [MemberData(nameof(Lines))]
    public async Task Bash_completes_from_any_directory_of_the_project(string line, string expected)
    {
        var offered = await AskBashAsync($"redisinfra {line}");
        Assert.Equal(expected, line.Length == 0 ? string.Join(' ', offered.Split(' ').Take(2)) : offered);
    }

    [Fact]
    public async Task Every_shell_gets_a_script_with_the_same_completion_tables()
    {
        foreach (var shell in (string[])["bash", "zsh", "fish", "pwsh"])
        {
            Assert.Equal(0, await _rig.RunAsync("completion", shell));
            Assert.Contains("sh -c", _rig.Out, StringComparison.Ordinal);
            Assert.Contains("memory.policy noeviction", _rig.Out, StringComparison.Ordinal);
        }

        Assert.Equal(2, await _rig.RunAsync("completion", "tcsh"));
    }

    /// <summary>Requests completions as readline does. Fails if the script starts .NET, which is too slow for a key press.</summary>
    private async Task<string> AskBashAsync(string line)
    {
        Assert.Equal(0, await _rig.RunAsync("completion", "bash"));
        _rig["completion.bash"] = _rig.Out;
        _rig["ask.bash"] = """
            compopt() { :; } # only readline has it
            source ../../completion.bash
            [[ $(complete -p redisinfra) == *'-F _redisinfra redisinfra' ]] || exit 1
            mkdir -p ../../bin
            printf '#!/bin/sh\necho "dotnet was started" >&2\n' >../../bin/dotnet
            chmod +x ../../bin/dotnet
            PATH=$(cd ../../bin && pwd):$PATH
            COMP_LINE=$1 COMP_POINT=${#1}
            _redisinfra
            echo "${COMPREPLY[*]}"
            """;
        using var bash = Process.Start(new ProcessStartInfo("bash", ["../../ask.bash", line])
        {
            WorkingDirectory = _rig.PathOf("below/it"),
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        })!;
        var error = bash.StandardError.ReadToEndAsync();
        var output = await bash.StandardOutput.ReadToEndAsync();
        await bash.WaitForExitAsync();
        Assert.Equal((0, ""), (bash.ExitCode, await error));
        return output.TrimEnd('\n');
    }
}
