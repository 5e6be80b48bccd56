namespace RedisInfra.Cli.Tests.Proving;

/// <summary>Which uncommitted changes prevent a proof.</summary>
[Runs(Needs.Linux)]
public sealed class CommitTests : IDisposable
{
    private const string Stack = "config:\n  redisinfra:deployments:\n    cache: { memory: { limit: 128Mi } }\n";
    private const string Salt = "encryptionsalt: v1:first\n";
    private const string StackFile = "my infra/Pulumi.staging.yaml";

    private readonly Scratch _scratch = new();

    [Fact]
    public async Task The_salt_that_Pulumi_adds_to_a_stack_file_is_no_uncommitted_change()
    {
        var commit = await CommitAsync(Stack);

        _scratch.Write(StackFile, Salt + Stack.Replace("{ limit: 128Mi }", "{limit: 128Mi}", StringComparison.Ordinal));

        Assert.Equal(commit, await ReadAsync());
    }

    [Theory]
    [InlineData(Stack, StackFile, Salt + Stack + "    other: {}\n")]
    [InlineData(Salt + Stack, StackFile, "encryptionsalt: v1:second\n" + Stack)]
    [InlineData(Stack, "values.yaml", Salt + Stack)]
    public async Task Any_other_edit_is_refused_with_the_name_of_the_file(string committed, string file, string edited)
    {
        await CommitAsync(committed);

        _scratch.Write(file, edited);

        var error = await Assert.ThrowsAsync<CommandException>(ReadAsync);
        Assert.Equal("uncommitted-changes", error.Code);
        Assert.Contains(file, error.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _scratch.Dispose();

    private Task<string> ReadAsync() => Commit.ReadAsync(_scratch["my infra"], _scratch[StackFile]);

    private async Task<string> CommitAsync(string text)
    {
        _scratch.Write(StackFile, text);
        _scratch.Write("values.yaml", text);
        await GitRepository.CommitAsync(_scratch.Path);
        return await ReadAsync();
    }
}
