using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// A deployment as <see cref="DeploymentResolver"/> has validated and planned it, from a stack file or from C#. The settings are plain, and have no
/// passwords. Paths are relative to the deployment.
/// </summary>
[SuppressMessage("Design", "MA0053", Justification = "A stack file's deployment derives from it.")]
internal record ResolvedDeployment(string Name, RedisTopology Topology, RedisPlatform Platform, RedisSettings Settings)
{
    /// <summary>The values that have replaced the outputs in the settings.</summary>
    public ResolvedReferences References { get; init; } = ResolvedReferences.None;

    /// <summary>By user name. The other users' passwords are generated.</summary>
    public ImmutableSortedDictionary<string, GivenPassword> Passwords { get; init; } = ImmutableSortedDictionary<string, GivenPassword>.Empty;

    public ProductionChoice Production { get; init; } = new(IsProduction: false, ProductionChoice.Source.Name);

    /// <inheritdoc cref="RedisArgs.Confirm"/>
    public string? Confirm { get; init; }

    /// <inheritdoc cref="RedisArgs.Verify"/>
    public bool Verify { get; init; }

    public ImmutableArray<SettingError> Errors { get; init; } = [];

    /// <summary>The production rules that the deployment breaks. They stop an update, but not a backup.</summary>
    public ImmutableArray<SettingError> Breaches { get; init; } = [];

    public ImmutableArray<SettingAdvice> Advice { get; init; } = [];

    /// <summary>The plan, with the nodes' memory budget.</summary>
    /// <exception cref="SettingsException">The errors have prevented planning.</exception>
    public RedisPlan Plan { get => field ?? throw new SettingsException(Errors); init; }

    /// <summary>Returns a copy on a platform that has read what runs. That can change the addresses, and so the plan.</summary>
    public ResolvedDeployment On(RedisPlatform located) => this with
    {
        Platform = located,
        Plan = located.DeployedServer?.Proxies.HasService == Platform.DeployedServer?.Proxies.HasService
            ? Plan
            : located.Plan(Name, new() { Topology = Topology, Platform = located, Settings = Settings }),
    };

    /// <summary>Describes the deployment for the guards, with the passwords that are not outputs.</summary>
    public PlannedDeployment Describe() => References.Protect(Platform.Describe(this)) with
    {
        Production = Production,
        Passwords = Passwords.Where(user => user.Value is { PlainText: not null, Previous: null or { Input: null } }).ToImmutableDictionary(
            user => user.Key, user => new SuppliedPassword(user.Value.PlainText!, user.Value.Previous), StringComparer.Ordinal),
    };

    public WatchedDeployment Watch(string stack) => Platform.Watch(stack, Plan, Settings);

    /// <inheritdoc cref="ArgumentSettings.Of"/>
    public ImmutableSortedDictionary<string, SettingValue> ListArguments() => ArgumentSettings.Of(Topology, Platform.Kind, Platform, Settings);

    public sealed override string ToString() => Name;
}
