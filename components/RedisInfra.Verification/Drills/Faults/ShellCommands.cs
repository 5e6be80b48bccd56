using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Runs node commands in the shell, or through a deployment's tunnel.</summary>
internal sealed class ShellCommands(TimeProvider time) : INodeCommands
{
    private INodeGateway? Tunnel { get; init; }

    private CancellationToken Kill { get; init; }

    /// <summary>Returns the runner for a deployment's node commands, which uses its <see cref="RunningDeployment.Gateway"/> if it has one.</summary>
    public ShellCommands For(RunningDeployment deployment) => new(time) { Tunnel = deployment.Gateway };

    /// <summary>Runs a command. Returns its output and a description of the failure, which is null on success.</summary>
    public Task<(string Output, string? Failed)> ReadAsync(string command, TimeSpan timeout, CancellationToken cancellation) =>
        Tunnel?.RunAsync(command, timeout, cancellation) ?? ReadInShellAsync(command, timeout, cancellation);

    public async Task<string?> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation)
    {
        if (Tunnel is not null)
            return (await Tunnel.RunAsync(command, timeout, cancellation)).Failed;
        var result = await ShellProcess.RunAsync(command, timeout, time, cancellation, Kill);
        return result.Succeeded ? null : result.Failure;
    }

    /// <summary>Returns a runner whose shell commands are killed by this token. An ordinary cancellation lets them finish.</summary>
    internal ShellCommands KilledBy(CancellationToken kill) => new(time) { Tunnel = Tunnel, Kill = kill };

    private async Task<(string Output, string? Failed)> ReadInShellAsync(string command, TimeSpan timeout, CancellationToken cancellation)
    {
        var result = await ShellProcess.ReadAsync(command, timeout, time, cancellation);
        return (result.Output, result.Succeeded ? null : result.Failure);
    }
}
