namespace RedisInfra.Engine;

/// <summary>Takes a stack's deployments from a targets file, which is the only source if it is given.</summary>
internal sealed class TargetsSource(StackSession session, TargetsFile file, ClusterSource cluster) : IDeploymentSource
{
    public async Task<SourceAnswer> FindAsync(CancellationToken stop) =>
        new(await cluster.ConnectAsync(new(session, StackSource.TargetsFile, file.Deployments), stop));
}
