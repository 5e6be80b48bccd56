using RedisInfra.Engine;
using RedisInfra.Operations;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli;

/// <summary>The dependencies of the commands, which tests replace.</summary>
internal sealed record Services : StackServices
{
    /// <summary>Switches back to the planned primary if clients write to its address. The string is the <c>up</c> command that an error suggests.</summary>
    public Func<RunningDeployment, string, Task> HandBack { get; init; } = HandBackAsync;

    public required Terminal Terminal { get; init; }

    private static async Task HandBackAsync(RunningDeployment deployment, string upCommand)
    {
        if (await new Verifier(TimeProvider.System).HandBackAsync(deployment) is { } problem)
            throw CommandException.Failed("wrong-primary", $"{deployment.Name}: {problem}. Run `{upCommand}` to switch back to the planned primary");
    }
}
