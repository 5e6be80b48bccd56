using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>Lists all checks. To add a check, write its class and list it here.</summary>
internal static class CheckList
{
    /// <summary>The checks that the deployment has its planned shape. They must pass before and after every drill.</summary>
    public static ImmutableArray<Check> Shape { get; } =
        [new PingCheck(), new RolesCheck(), new ReplicationCheck(), new SentinelCheck(), new ClusterCheck()];

    /// <summary>The checks for a managed service, which exposes an endpoint but no individual nodes.</summary>
    public static ImmutableArray<Check> Endpoint { get; } = [new PingCheck(), new PasswordCheck(), new ReadWriteCheck()];

    public static ImmutableArray<Check> All { get; } =
    [
        .. Shape,
        new PasswordCheck(),
        new TlsCheck(),
        new UsersCheck(),
        new ConfigurationCheck(),
        new PersistenceCheck(),
        new ProtectionCheck(),
        new ReadWriteCheck(),
        new ExporterCheck(),
        new OutputsCheck(),
    ];
}
