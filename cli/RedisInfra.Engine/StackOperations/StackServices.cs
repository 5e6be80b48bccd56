using System.Collections.Immutable;
using System.Security.Cryptography;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>The dependencies of the operations on a stack, which tests replace.</summary>
internal abstract record StackServices
{
    public required StackDefinition Definition { get; init; }

    public required VerificationRun Verification { get; init; }

    /// <summary>Reads a deployment's live status.</summary>
    public Func<RunningDeployment, Task<DeploymentStatus>> Status { get; init; } = new Verifier(TimeProvider.System).StatusAsync;

    public Func<RunningDeployment, Task<ImmutableArray<string>>> FindUnplannedDirectives { get; init; } = UnplannedDirectives.FindAsync;

    public required Func<string, string?> Environment { get; init; }

    public required string WorkingDirectory { get; init; }

    public TimeProvider Time { get; init; } = TimeProvider.System;

    public RandomNumberGenerator Random { get; init; } = RandomNumberGenerator.Create();

    /// <summary>Returns the full path of a file that an option names.</summary>
    public string PathOf(string typed) => Path.GetFullPath(UserPath.ExpandHome(typed), WorkingDirectory);
}
