using System.Globalization;
using System.Runtime.CompilerServices;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Detects conflicts of names, addresses and networks between deployments that are created together.</summary>
internal sealed class DeploymentSet
{
    private static readonly ConditionalWeakTable<DeploymentInstance, DeploymentSet> s_ofPrograms = new();

    private readonly Lock _lock = new();
    private readonly Dictionary<string, string> _names = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<(string Providers, string Thing), string> _claims = [];
    private readonly List<(Resource? Parent, string Name, Func<string?> Place)> _components = [];

    /// <summary>The deployments of the running Pulumi program. One process can run several programs, and each has its own set.</summary>
    internal static DeploymentSet OfProgram => s_ofPrograms.GetValue(Deployment.Instance, _ => new DeploymentSet());

    /// <summary>Adds a deployment.</summary>
    /// <param name="platform">The platform that the deployment runs on.</param>
    /// <param name="plan">The deployment's plan.</param>
    /// <param name="providers">Identifies the deployment's Pulumi providers. Claims that are scoped to a provider conflict only if this value is the same.</param>
    /// <returns>The conflicts with deployments added earlier, with paths as in <see cref="DeploymentRules"/>.</returns>
    public IReadOnlyList<SettingError> Add(RedisPlatform platform, RedisPlan plan, string providers = "")
    {
        lock (_lock)
        {
            var names = plan.Nodes.Select(node => node.Name).Prepend(plan.Deployment);
            return [.. ReserveNames(plan.Deployment, $"deployment {plan.Deployment}", names), .. ReserveClaims(platform.Claims(plan), providers)];
        }
    }

    /// <summary>Adds a Prometheus server that listens on this loopback port.</summary>
    /// <returns>The conflicts with deployments and servers added earlier.</returns>
    public IReadOnlyList<SettingError> Add(string name, int port)
    {
        lock (_lock)
        {
            return
            [
                .. ReserveNames(name, "a Prometheus", [name]),
                .. ReserveClaims([new("monitoring.prometheus.port", string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}"), name)], ""),
            ];
        }
    }

    /// <summary>Refuses a component whose data would be that of another. Pulumi allows a repeated name under another type of parent.</summary>
    /// <param name="place">Returns the <see cref="PlannedDeployment.DataPlace"/>. It is called only for a repeated name.</param>
    internal IEnumerable<SettingError> AddComponent(string name, Resource? parent, Func<string?> place)
    {
        static string Under(Resource? owner) => RenameRules.Under(owner is null ? null : $"{owner.GetResourceType()}::{owner.GetResourceName()}");

        lock (_lock)
        {
            _components.Add((parent, name, place));
            var twin = _components.Find(other => other.Name == name && other.Parent != parent && place() is { } own && other.Place() == own);
            return twin.Name is null
                ? []
                : [new("", name, $"the components {Under(twin.Parent)} and {Under(parent)} have this name, so they would share their data; rename the new one") { Code = "name-conflict" }];
        }
    }

    // Child resources are named after their deployment, so one deployment's name can collide with the name of another deployment's node.
    private IEnumerable<SettingError> ReserveNames(string name, string owner, IEnumerable<string> names)
    {
        foreach (var wanted in names)
        {
            if (_names.TryAdd(wanted, owner) || _names[wanted] == owner)
                continue;
            yield return new("", name, $"the name `{wanted}` is already used by {_names[wanted]}; rename one of them") { Code = "name-conflict" };
        }
    }

    private IEnumerable<SettingError> ReserveClaims(IEnumerable<Claim> claims, string providers)
    {
        foreach (var claim in claims)
        {
            var key = (claim.OfProvider ? providers : "", claim.Thing);
            if (_claims.TryAdd(key, claim.Owner))
                continue;
            var message = $"{claim.Owner} cannot use this because {_claims[key]} already does; set `{claim.Setting}` to another value";
            yield return new(claim.Setting, claim.Thing, message) { Code = "address-conflict" };
        }
    }
}
