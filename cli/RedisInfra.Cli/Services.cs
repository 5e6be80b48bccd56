using System.Security.Cryptography;
using RedisInfra.Operations;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli;

/// <summary>What a command needs of the world around it.</summary>
internal sealed record Services
{
    public required StackDefinition Definition { get; init; }

    public required VerificationRun Verification { get; init; }

    /// <summary>How a deployment is just now.</summary>
    public Func<RunningDeployment, Task<DeploymentStatus>> Status { get; init; } = new Verifier(TimeProvider.System).StatusAsync;

    /// <summary>Has the planned primary lead again where clients write to it; what went wrong.</summary>
    public Func<RunningDeployment, Task<string?>> HandBack { get; init; } = new Verifier(TimeProvider.System).HandBackAsync;

    /// <summary>Told when an <c>up</c> had nothing to change, and found all well.</summary>
    public Action? Idled { get; init; }

    public required Terminal Terminal { get; init; }

    public required Func<string, string?> Environment { get; init; }

    public required string WorkingDirectory { get; init; }

    public TimeProvider Time { get; init; } = TimeProvider.System;

    public RandomNumberGenerator Random { get; init; } = RandomNumberGenerator.Create();
}
