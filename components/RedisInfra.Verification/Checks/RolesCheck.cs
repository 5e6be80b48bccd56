using System.Collections.Concurrent;
using System.Globalization;

namespace RedisInfra.Verification;

/// <summary>Checks the numbers of primaries and replicas. Any node may be a primary, because failovers move the role.</summary>
/// <remarks>
/// <para>The numbers of primaries and replicas are as planned.</para>
/// </remarks>
internal sealed class RolesCheck() : Check("roles")
{
    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var primaries = new ConcurrentBag<string>();
        var problems = await EachAsync(context.Deployment.DataNodes, async node =>
        {
            if ((await context.Nodes.ReplicationAsync(node)).IsPrimary)
                primaries.Add(node.Name);
            return [];
        });

        var primaryNames = string.Join(", ", primaries.Order(StringComparer.Ordinal));
        if (problems.IsEmpty && primaries.Count != context.Shape.Primaries)
        {
            problems = [string.Create(
                CultureInfo.InvariantCulture,
                $"{Count(primaries.Count, "primary node")} ({(primaryNames.Length == 0 ? "none" : primaryNames)}), planned {context.Shape.Primaries} [primary-count]")];
        }

        return new Finding(
            problems,
            $"{primaryNames} {(primaries.Count == 1 ? "is primary" : "are primaries")}, {Count(context.Shape.DataNodes - primaries.Count, "replica")}");
    }
}
