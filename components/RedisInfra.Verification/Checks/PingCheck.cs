namespace RedisInfra.Verification;

/// <summary>Checks that every node replies to <c>PING</c>.</summary>
/// <remarks>
/// <para>Every node answers.</para>
/// </remarks>
internal sealed class PingCheck() : Check("ping")
{
    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var problems = await EachAsync(context.Deployment.Nodes, async node =>
        {
            var answer = await context.Nodes.TextAsync(node, Login.Application, "PING");
            return answer is "PONG" ? [] : [$"{node.Name} answered a ping with {answer}"];
        });
        return new Finding(problems, $"{Count(context.Deployment.Nodes.Length, "node")} answered");
    }
}
