using Pulumi;

namespace RedisInfra.Components;

/// <summary>What runs the program, and for which command. Each component asks once, in its constructor, and passes the answer on.</summary>
internal sealed record ProgramEngine(DeploymentEngine Kind)
{
    public const string CommandVariable = "REDISINFRA_PULUMI_COMMAND";

    /// <summary>For settings that are read outside a program.</summary>
    public static ProgramEngine None { get; } = new(DeploymentEngine.Pulumi);

    public bool IsEmbedded => Kind == DeploymentEngine.Embedded;

    /// <summary>Whether a real Pulumi engine runs the program. Otherwise mocks answer it, and it must not touch any host.</summary>
    public bool IsLive { get; private init; }

    /// <summary>The engine presents <c>refresh</c> and <c>destroy</c> with <c>--run-program</c> as an update, so the user must say it.</summary>
    public bool IsRefreshOrDestroy { get; private init; }

    /// <summary>Whether the engine applies the settings. Otherwise the program must not wait for, verify or record a deployment.</summary>
    public bool IsUpdate { get; private init; }

    /// <param name="kind">The embedded engine runs a program as mocks do, so only its caller can tell.</param>
    /// <exception cref="RunException"><see cref="CommandVariable"/> has an unknown value, or the SDK has changed.</exception>
    public static ProgramEngine Detect(DeploymentEngine kind = DeploymentEngine.Pulumi)
    {
        var isRefreshOrDestroy = Environment.GetEnvironmentVariable(CommandVariable) switch
        {
            null or "" or "up" => false,
            "refresh" or "destroy" => true,
            var other => throw new RunException($"{CommandVariable}: {other}: must be `up`, `refresh` or `destroy` [invalid-value]"),
        };
        return new(kind)
        {
            IsLive = !SdkInternals.HasMocks(),
            IsRefreshOrDestroy = isRefreshOrDestroy,
            IsUpdate = !isRefreshOrDestroy && !Deployment.Instance.IsDryRun,
        };
    }
}
