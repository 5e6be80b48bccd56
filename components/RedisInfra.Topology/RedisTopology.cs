namespace RedisInfra.Topology;

/// <summary>
/// Defines a deployment's nodes and how a failed primary is replaced. A topology is plain data that can be planned for any platform. To add a
/// topology, derive a record from this one. It needs no entry in a list.
/// </summary>
public abstract record RedisTopology
{
    /// <summary>The name in stack files and outputs.</summary>
    public abstract string Kind { get; }

    /// <summary>The default ports when all nodes share a host.</summary>
    public abstract HostPorts HostPorts { get; }

    /// <summary>The name by which sentinels know the primary; empty without sentinels.</summary>
    public virtual string MasterName => "";

    /// <summary>Returns the shape of a healthy deployment.</summary>
    public abstract ExpectedShape Shape(RedisSettings settings);

    /// <summary>Returns the nodes, without addresses.</summary>
    public abstract Layout Layout();

    /// <summary>Returns the endpoints that clients connect to.</summary>
    public abstract IEnumerable<(string Purpose, NodeAddress Address)> Endpoints(IReadOnlyCollection<NodePlan> nodes);

    /// <summary>Validates this topology's own settings. Error paths start at <c>topology</c>.</summary>
    public virtual IEnumerable<SettingError> Validate() => Limits.Validate("topology", this);

    /// <summary>Returns the errors that apply, besides those of <see cref="Validate"/>, unless a managed service runs the failovers.</summary>
    internal virtual IEnumerable<SettingError> ValidateSelfHosted() => [];

    /// <summary>Plans a deployment. The settings must have passed <see cref="SettingsRules"/>.</summary>
    internal RedisPlan Plan(string deployment, RedisSettings settings, Addressing addressing) =>
        new Planner(this, deployment, settings, addressing).Plan();
}
