using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Changes;

/// <summary>Assigns a plan's resources to deployments and nodes, and decides which other resources the user must see.</summary>
internal sealed class PlanOutline
{
    private readonly Dictionary<string, string> _deploymentByNode = new(StringComparer.Ordinal);
    private readonly List<string> _deployments;
    private readonly Dictionary<string, OperationKind> _kinds;

    /// <param name="nodes">The planned and the running nodes, each with its deployment.</param>
    public PlanOutline(Plan plan, IEnumerable<(string Deployment, string Node)> nodes)
    {
        foreach (var (deployment, node) in nodes)
            _deploymentByNode[node] = deployment;
        // The longest name comes first, so that the deployment `cache` does not claim the resources of `cache-eu`.
        _deployments = [.. _deploymentByNode.Values.Distinct(StringComparer.Ordinal).OrderByDescending(name => name.Length)];
        _kinds = plan.Operations.Where(IsNode)
            .GroupBy(operation => _deploymentByNode[operation.Resource.Name], operation => operation.Kind, StringComparer.Ordinal)
            .ToDictionary(group => group.Key, CommonKind, StringComparer.Ordinal);
    }

    /// <summary>An outline that knows no deployment, and so hides no resource.</summary>
    public static PlanOutline AllResources { get; } = new(new([], []), []);

    public static PlanOutline Of(Plan plan, IEnumerable<RunningDeployment> running, IEnumerable<DeploymentConfig> planned)
    {
        var runningNodes = running.SelectMany(d => d.Nodes.Select(node => (d.Name, node.Name)));
        var plannedNodes = planned.SelectMany(d => d.Describe().Plan.Nodes.Select(node => (d.Name, node.Name)));
        return plan.Changes.Any() ? new(plan, runningNodes.Concat(plannedNodes)) : AllResources;
    }

    /// <summary>Returns whether a resource runs a script or a server. Certificates are named after their nodes too, but run nothing.</summary>
    public static bool IsProcess(ResourceKey resource) => resource.ShortType is "Command" or "Container";

    public bool IsNode(Operation operation) => IsProcess(operation.Resource) && _deploymentByNode.ContainsKey(operation.Resource.Name);

    /// <summary>Returns null for a resource of the whole stack, such as Prometheus.</summary>
    public string? DeploymentOf(Operation operation) =>
        _deploymentByNode.GetValueOrDefault(operation.Resource.Name)
        ?? _deployments.Find(name => IsNamedAfter(operation.Resource, name));

    /// <summary>Returns whether the plan creates, deletes or only updates a deployment.</summary>
    public OperationKind KindOf(string deployment) => _kinds.GetValueOrDefault(deployment, OperationKind.Update);

    /// <summary>Returns whether an operation is a routine part of its deployment's change, which needs no line of its own.</summary>
    public bool IsRoutine(Operation operation)
    {
        if (IsNode(operation) || operation.LosesData || DeploymentOf(operation) is not { } deployment)
            return false;
        return operation.Kind switch
        {
            OperationKind.Create or OperationKind.Update => true,
            OperationKind.Replace => IsProcess(operation.Resource), // a script runs again, whereas a new password affects clients
            OperationKind.Delete => KindOf(deployment) == OperationKind.Delete,
            _ => false,
        };
    }

    /// <summary>Returns a node's name, or another resource's type and name.</summary>
    public string LabelOf(Operation operation) => IsNode(operation) ? operation.Resource.Name : operation.Resource.ToString();

    /// <summary>Returns the name under which an operation appears while it runs.</summary>
    public string ActivityOf(Operation operation) => IsRoutine(operation) ? DeploymentOf(operation)! : operation.Resource.Name;

    private static bool IsNamedAfter(ResourceKey resource, string deployment) =>
        resource.Name == deployment || resource.Name.StartsWith($"{deployment}-", StringComparison.Ordinal);

    private static OperationKind CommonKind(IEnumerable<OperationKind> ofNodes) =>
        ofNodes.Distinct().ToList() is [(OperationKind.Create or OperationKind.Delete) and var kind] ? kind : OperationKind.Update;
}
