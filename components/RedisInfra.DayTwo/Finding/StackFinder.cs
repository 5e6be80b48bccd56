namespace RedisInfra.DayTwo;

/// <summary>Finds a stack's running deployments in the first source that has them.</summary>
internal sealed class StackFinder(IStackContext context, params IReadOnlyList<IDeploymentSource> sources)
{
    public const string NotDeployed = DeploymentOwner.NotDeployed;

    /// <summary>Finds the stack's deployments, and warns if its last update failed.</summary>
    /// <exception cref="CommandException">No source has the stack, or a source refuses its use.</exception>
    public async Task<DeployedStack> FindAsync(CancellationToken stop)
    {
        CommandException? firstReason = null;
        foreach (var source in sources)
        {
            var (stack, whyNot) = await source.FindAsync(stop);
            if (stack is not null)
            {
                WarnOfFailures(context, stack.Failures);
                return stack;
            }

            firstReason ??= whyNot;
        }

        throw firstReason ?? CommandException.Failed(NotDeployed, $"stack '{context.Stack}' isn't deployed");
    }

    public static void WarnOfFailures(IStackContext context, IEnumerable<string> failures)
    {
        foreach (var failure in failures)
            context.Warn($"the last up failed: {failure}");
    }
}
