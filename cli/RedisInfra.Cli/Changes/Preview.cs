using System.Collections.Immutable;
using RedisInfra.Cli.Project;
using RedisInfra.Engine.Core;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Changes;

/// <summary>What a run would do, and what that means.</summary>
internal sealed record Preview(StackFile File, Plan Plan, ImmutableArray<ChangeImpact> Deployments, ImmutableArray<SettingAdvice> Advice);
