namespace RedisInfra.Verification;

/// <summary>Runs node commands in the shell.</summary>
public sealed class ShellCommands(TimeProvider time) : INodeCommands
{
    /// <summary>Runs a command. Returns its output and a description of the failure, which is null on success.</summary>
    public Task<(string Output, string? Failed)> ReadAsync(string command, TimeSpan timeout, CancellationToken cancellation) =>
        Shell.ReadAsync(command, timeout, time, cancellation);

    public Task<string?> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation) => Shell.RunAsync(command, timeout, time, cancellation);
}
