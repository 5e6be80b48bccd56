namespace RedisInfra.Cli.Tests.Commands;

/// <summary>An update that cannot reach the servers fails if it has a password to revoke there.</summary>
[Runs(Needs.Linux)]
public sealed class UnreachableRevocationTests : IDisposable
{
    private readonly CommandRig _rig = new() { Auth = new() { ExistingSecret = "passwords" } };

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Only_an_update_that_must_end_previous_passwords_fails()
    {
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));
        Assert.Equal(0, await _rig.RunAsync("up", "--skip-drills"));

        _rig.Auth = _rig.Auth with { AcceptFormer = false };

        Assert.Equal(1, await _rig.RunAsync("up", "--skip-drills"));
        MessageAssert.Contains("cannot be reached ... [not-revoked]", _rig.Error);
    }
}
