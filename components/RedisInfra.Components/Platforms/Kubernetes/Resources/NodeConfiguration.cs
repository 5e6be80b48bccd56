using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>
/// The configuration that all pods of one kind share. Pods differ only in their host name, which each fills in at startup. The ConfigMap therefore stays
/// small, and adding a node changes nothing for the running pods.
/// </summary>
internal sealed class NodeConfiguration(RedisPlan plan, RedisSettings settings, NodeKind kind, UpdateStrategy strategy)
{
    private const string HostPlaceholder = "@HOST@";

    private readonly NodePlan _sample = plan.Nodes.First(n => n.Kind == kind);

    public string FileName => kind == NodeKind.Data ? "redis.conf" : "sentinel.conf";

    /// <summary>The mounted files, by name.</summary>
    public ImmutableSortedDictionary<string, string> Files
    {
        get
        {
            var files = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
            files[FileName] = CompleteFile.Of(_sample.Configuration.Replace(_sample.Address.Host, HostPlaceholder, StringComparison.Ordinal));
            files["node.env"] = CompleteFile.Of(_sample.Facts);
            if (kind == NodeKind.Data)
            {
                var clientLimits = new ClientLimits(settings, plan.Shape).NodeFileLine(appliesBeforeRestart: strategy == UpdateStrategy.OnDelete);
                files[MemoryBudget.NodeFileName] = plan.Memory!.NodeFile + clientLimits;
            }

            if (settings.Auth.Enabled)
            {
                files["users"] = OwnUsers + AclUsers.ApplicationsRules(kind, settings.Auth);
            }

            foreach (var (name, team) in settings.Auth.Teams)
            {
                files[$"team.{name}"] = new TeamLimits(name, team).Render(kind, settings.Auth.DisabledCommands);
            }

            return files.ToImmutable();
        }
    }

    /// <summary>The directives that are applied to a running node.</summary>
    public string Runtime => Directive.Render(_sample.Directives.Where(IsAppliedByUpdate));

    /// <summary>The names of the directives that a pod gets only when it starts.</summary>
    public IEnumerable<string> StartDirectives => _sample.Directives.Where(d => d.Verifiable && !IsAppliedByUpdate(d)).Select(d => d.Name);

    /// <summary>The ACL rules of the deployment's own users. The applications' users are left out, because their rules are applied without a restart.</summary>
    private string? OwnUsers => settings.Auth.Enabled ? AclUsers.OwnRules(kind, settings.Monitoring.Enabled, settings.Auth) : null;

    /// <summary>A hash that changes whenever a change needs a restart of the pods.</summary>
    public string RestartHash => Digest.Of(
        Directive.Render(_sample.Directives.Where(d => !IsRuntime(d)))
            .Replace(_sample.Address.Host, HostPlaceholder, StringComparison.Ordinal) + OwnUsers + LiveSettings.RemovableDirectives(kind, settings));

    // The backlog is a share of the memory limit, and counts towards maxmemory. A pod that keeps its old limit has no room for a larger one.
    private bool IsAppliedByUpdate(Directive directive) =>
        IsRuntime(directive) && (strategy != UpdateStrategy.OnDelete || directive.Name != "repl-backlog-size");

    private bool IsRuntime(Directive directive) => LiveSettings.AppliesToRunningPod(kind, directive, settings);
}
