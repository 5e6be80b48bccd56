using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="Redis"/> deployment.</summary>
public sealed class RedisArgs : ResourceArgs
{
    /// <summary>Which nodes the deployment has, and how a failed primary is replaced.</summary>
    public required RedisTopology Topology { get; init; }

    /// <summary>Where the nodes run.</summary>
    public required RedisPlatform Platform { get; init; }

    /// <summary>Memory, persistence, auth, networking, failover and monitoring settings. All have safe defaults.</summary>
    [Inline]
    public RedisSettings Settings { get; init; } = new();

    /// <summary>
    /// Consent to one change that gives up data or cuts off applications, or to a loss of keys. The error that refuses such an update prints the value, which is valid for
    /// that change only. <c>unprotect</c> lets Pulumi delete a <c>local</c> or production deployment, on Kubernetes together with <see cref="KubernetesPlatform.Protect"/>.
    /// Default: none.
    /// </summary>
    public string? Confirm { get; init; }

    /// <summary>
    /// Whether <c>pulumi up</c> ends with the checks, a comparison of key counts, and the drills of <see cref="RedisSettings.Verification"/>. A failure
    /// fails the update. Previews and unit tests with mocks never verify. Default: true.
    /// </summary>
    public bool Verify { get; init; } = true;

    /// <summary>
    /// Whether the deployment must meet the production rules. They require auth, TLS, persistence, backups, replicas and monitoring, and forbid drills
    /// that may lose writes. Pulumi also refuses to delete the deployment until you lift its protection (docs/how-to/csharp.md). Default: as for a
    /// stack file, <c>redisinfra:environment</c> decides, or else the stack's name.
    /// </summary>
    public bool? Production { get; init; }

    /// <summary>Whether to print the notes and warnings that a stack file gets for valid settings, such as a risky value. Default: true.</summary>
    public bool Advise { get; init; } = true;
}
