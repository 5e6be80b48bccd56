using System.Collections.Concurrent;
using Pulumi.Testing;

namespace Pulumi;

/// <summary>
/// Runs programs against mocks, or against the Pulumi engine through tests/RedisInfra.PulumiBridge. Otherwise <c>pulumi up</c> needs the official packages.
/// </summary>
public sealed partial class Deployment
{
    private static readonly AsyncLocal<DeploymentInstance?> s_instance = new();

    private readonly Runner _runner = new(); // has the official package's name, because the component reads it by reflection
    private readonly IMocks _mocks;
    private readonly bool _isDryRun;

    private Deployment(IMocks mocks, TestOptions? options, EngineClient? engine = null)
    {
        _mocks = mocks;
        Engine = engine;
        _isDryRun = options?.IsPreview ?? true;
        Config = ConfigValues.FromEnvironment();
        Information = new(this, options);
    }

    /// <summary>The deployment that the running code belongs to.</summary>
    /// <exception cref="InvalidOperationException">No deployment is running.</exception>
    public static DeploymentInstance Instance
    {
        get => s_instance.Value
            ?? throw new InvalidOperationException("Trying to acquire Deployment.Instance before 'Run' was called.");
        private set => s_instance.Value = s_instance.Value is null
            ? value
            : throw new InvalidOperationException(
                "Deployment.Instance should only be set once at the beginning of a 'Run' call.");
    }

    internal static Deployment? Current => s_instance.Value?.Deployment;

    /// <summary>The connection to the Pulumi engine, or null under mocks.</summary>
    internal EngineClient? Engine { get; }

    // Has the official package's name, because the component reads it by reflection.
    internal object Monitor => (object?)Engine ?? new MockMonitor();

    internal Runner Work => _runner;

    /// <summary>The errors that the program has logged under mocks.</summary>
    internal ConcurrentQueue<string> LoggedErrors { get; } = new();

    internal ConfigValues Config { get; }

    internal DeploymentInstance Information { get; }

    internal Stack? Stack { get; set; }
}
