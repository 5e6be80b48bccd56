using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Takes a backup, and tests that it can be restored.</summary>
/// <param name="server">The platform's own temporary server, or null for the deployment's shell command.</param>
internal delegate Task<DrillResult> DrillRestoreAsync(
    RunningDeployment deployment, TemporaryServer? server, TimeProvider time, CancellationToken stop);
