using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Checks that every data node is the planned server, and runs with the directives that the plan wrote to redis.conf.</summary>
/// <remarks>
/// <para>The server at each address is the node that was planned there, and has every planned directive. A pending restart causes only a warning.</para>
/// </remarks>
internal sealed class ConfigurationCheck() : Check("configuration")
{
    public override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(deployment.DataNodes.Any(n => !n.Configuration.IsEmpty), otherwise: "the plan has no directive that CONFIG GET can read");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var nodes = context.Deployment.DataNodes.ToArray();
        var pending = PendingRestart.OfOutdatedNodes(context.Deployment);
        var problems = await EachAsync(nodes, node => FindDifferencesAsync(context, node, pending));
        var state = pending.Warning is null ? "applied" : "applied or pending";
        var summary = $"{Count(nodes.Sum(n => n.Configuration.Count), "directive")} {state} on {Count(nodes.Length, "node")}";
        return new Finding(problems, summary) { Warning = pending.Warning };
    }

    private static async Task<IEnumerable<string>> FindDifferencesAsync(VerificationContext context, RunningNode node, PendingRestart pending)
    {
        if (await NodeIdentity.FindProblemAsync(context, node) is { } wrongServer)
            return [wrongServer];
        if (node.Configuration.IsEmpty)
            return [];
        var reply = await context.Nodes.ListAsync(node, Login.Operator, ["CONFIG", "GET", .. node.Configuration.Keys]);
        var applied = reply.Chunk(2).ToDictionary(pair => pair[0], pair => $"\"{pair[1]}\"", StringComparer.Ordinal);
        var differences = new List<string>();
        foreach (var (name, value) in node.Configuration)
        {
            var planned = $"\"{value}\"";
            var found = applied.GetValueOrDefault(name, "nothing");
            if (string.Equals(found, planned, StringComparison.Ordinal))
                continue;
            var difference = $"{node.Name}: {name} planned {planned}, found {found}";
            if (pending.Defers(name))
                pending.Add(difference);
            else
                differences.Add(difference);
        }

        return differences;
    }
}
