using RedisInfra.Engine.Core;
using RedisInfra.Engine.Handlers;
using RedisInfra.Engine.State;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Handlers;

/// <summary>How the embedded engine reports a child process that cannot start.</summary>
[Runs(Needs.Linux)]
public sealed class ShellTests
{
    [Fact]
    public async Task A_missing_program_is_distinguished_from_a_failing_one()
    {
        var shell = new Shell(TimeProvider.System);
        var missing = await Assert.ThrowsAsync<OperationException>(() => shell.RunAsync(new("no-such-program", "version")));
        Assert.StartsWith("no-such-program: ", missing.Message, StringComparison.Ordinal);
        Assert.Equal(127, (await shell.RunAsync(ProcessRequest.Shell("exit 127"))).ExitCode);
    }
}
