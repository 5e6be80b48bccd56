using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Checks one aspect of a running deployment.</summary>
internal abstract class Check(string name)
{
    public string Name => name;

    /// <summary>Decides from the plan alone whether the check applies to the deployment.</summary>
    public virtual Applicability ApplicabilityTo(RunningDeployment deployment) => Applicability.Yes;

    /// <summary>Runs the check once. An unreachable node or a timeout is reported as a problem, not thrown.</summary>
    public async Task<Finding> RunOnceAsync(VerificationContext context)
    {
        try
        {
            return await ExamineAsync(context);
        }
        catch (Exception e) when (RedisFailure.Is(e))
        {
            return new Finding([RedisFailure.ReasonOf(e)], "");
        }
    }

    protected abstract Task<Finding> ExamineAsync(VerificationContext context);

    /// <summary>Collects the problems of all nodes concurrently. A node that fails to reply adds one problem and does not hide the others.</summary>
    protected static async Task<ImmutableArray<string>> EachAsync(
        IEnumerable<RunningNode> nodes, Func<RunningNode, Task<IEnumerable<string>>> problems)
    {
        var found = await Task.WhenAll(nodes.Select(async node =>
        {
            try
            {
                return await problems(node);
            }
            catch (RedisNodeException e)
            {
                return [e.Message];
            }
        }));
        return [.. found.SelectMany(f => f)];
    }

    protected static string Count(int count, string thing) => Plural.Count(count, thing);
}
