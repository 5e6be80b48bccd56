using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Uses a deployment as applications do until <paramref name="meanwhile"/> has ended, which tells whether anybody disturbed it.</summary>
internal delegate Task<ImmutableArray<WorkloadResult>> UseAsync(
    RunningDeployment deployment, IReadOnlyDictionary<WorkloadKind, WorkloadSettings> workloads, Func<Task<bool>> meanwhile, Action<string> say);
