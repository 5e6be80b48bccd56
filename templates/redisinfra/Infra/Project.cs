using RedisInfra.Stacks;

namespace Infra;

/// <summary>The resources that `pulumi up` deploys. `./redisinfra up` deploys only those in the stack file.</summary>
public static class Project
{
    public static RedisDeployments Define()
    {
        var redis = RedisDeployments.OfStack();

        // Add your own resources here. The connection string is a secret output that resolves when Redis is ready:
        // redis.ByName["sessions"].ConnectionString
        return redis;
    }
}
