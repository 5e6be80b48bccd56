using RedisInfra.Backups;
using RedisInfra.Operations;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>What <c>git add -A</c> stages in a project that has no ignore rules of ours, because it never ran <c>init</c>.</summary>
[Runs("git")]
public sealed class GitIgnoreTests : IDisposable
{
    private readonly ProjectRig _rig = new() { ["Pulumi.yaml"] = "name: redisinfra\n" };

    public GitIgnoreTests() => _rig["Pulumi.local.yaml"] = """
        config:
          redisinfra:deployments:
            cache: { topology: { kind: standalone }, platform: { kind: kubernetes }, tls: { enabled: true } }
        """;

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Rendered_Secrets_and_the_state_are_ignored_but_not_the_other_manifests()
    {
        Assert.True(await _rig.RunAsync("render", "--with-secrets", "--out", "out") == 0, _rig.Error);

        var staged = await StageAsync();

        Assert.NotEmpty(Directory.GetFiles(_rig.PathOf("out"), "*-secret-*"));
        Assert.Contains(staged, file => file.Contains("-statefulset-", StringComparison.Ordinal));
        Assert.DoesNotContain(staged, file => file.Contains("-secret-", StringComparison.Ordinal) || file.StartsWith(StateFolder.Name, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_users_rules_stay_and_ours_end_with_the_files_that_they_hid()
    {
        _rig[".gitignore"] = "*.log\r\n";

        Assert.True(await _rig.RunAsync("render", "--with-secrets", "--out", ".") == 0, _rig.Error);
        Assert.StartsWith("*.log\r\n#", _rig[".gitignore"], StringComparison.Ordinal);
        Assert.Contains(".gitignore", await StageAsync());

        Assert.True(await _rig.RunAsync("render", "--out", ".") == 0, _rig.Error);
        Assert.Equal("*.log\r\n", _rig[".gitignore"]);
    }

    [Theory]
    [InlineData("prod")]
    [InlineData("prod@archive")]
    public async Task Backups_in_the_users_own_folder_are_ignored_with_those_of_an_earlier_release(string folder)
    {
        var before = await StageAsync();
        Directory.CreateDirectory(_rig.PathOf($"{folder}/cache/20260101-000000-000"));
        _rig[$"{folder}/cache/20260101-000000-000/shard-0.rdb"] = "data";
        _rig[$"{folder}/cache/notes.md"] = "the user's";
        var store = BackupStores.Open(new() { Directory = _rig.PathOf("") });

        await store.WriteAsync($"{folder}/cache/20270101-00/data", new MemoryStream([1]), CancellationToken.None);

        Assert.Equal([$"{folder}/cache/notes.md"], (await StageAsync()).Except(before, StringComparer.Ordinal));
        Assert.Equal(3, (await store.ListAsync($"{folder}/", CancellationToken.None)).Length);
    }

    [Fact]
    public async Task The_lock_of_a_Pulumi_update_hides_the_files_that_outlast_it()
    {
        var before = await StageAsync();

        using (StackLock.TakeTemporary(_rig.PathOf(StateFolder.Name), "prod", Assert.Fail))
            _rig[$"{StateFolder.Name}/prod.drills"] = "[]";

        Assert.Equal(before, await StageAsync());
    }

    private async Task<string[]> StageAsync()
    {
        string[] command = ["sh", "-c", "git init -q && git add -A && git ls-files"];
        var run = await ChildProcess.RunAsync(command, directory: _rig.PathOf(""));
        ChildProcess.AssertSucceeded(run, command);
        return run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
