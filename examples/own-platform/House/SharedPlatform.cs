using Pulumi;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace House;

/// <summary>The shared Redis service that the data team runs.</summary>
public sealed record SharedPlatform : ServicePlatform
{
    /// <summary>The service's host name.</summary>
    /// <example>redis.data.example</example>
    public string Host { get; init; } = "";

    /// <summary>The service's port. Default 6379.</summary>
    [Between(1, 65535)]
    public int Port { get; init; } = 6379;

    /// <summary>The password from the data team, preferably as a <c>secure:</c> value.</summary>
    [Secret]
    public string? Password { get; init; }

    /// <summary>Whether connections are encrypted. Default: yes.</summary>
    public bool Encrypted { get; init; } = true;

    public override string Kind => "shared";

    // This platform has no resources, so this value is what shows that a deployment changed.
    public override RedisPlan Plan(string name, RedisArgs args) => base.Plan(name, args) with { Facts = $"{Host}:{Port}" };

    public override IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings)
    {
        if (Host.Length == 0)
            yield return new("platform.host", Found: null, "is missing: ask the data team");
        if (topology.Shape(settings).Slots > 0)
            yield return new("topology.kind", topology.Kind, "the data team has no cluster: write `standalone`");
    }

    public override bool GivesPassword(RedisSettings settings) => Password is not null;

    // A service that must be provisioned registers its provider's resources here, each with `request.Child()`, and returns their outputs.
    protected override ServiceEndpoint Order(PlatformRequest request) =>
        new(Output.Create(new NodeAddress(Host, Port)), Output.CreateSecret(Password)) { Tls = Encrypted };
}
