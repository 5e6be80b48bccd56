using Pulumi;
using RedisInfra.Components;
using RedisInfra.Stacks;

namespace RedisInfra.PulumiSample;

/// <summary>A user's own program whose <see cref="Redis"/> has the settings of a stack file's only deployment, so that a test can compare the two.</summary>
internal static class ComponentWithSettings
{
    public static IDictionary<string, object?> Define()
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal) { ["redisinfra:deployments"] = new Config().Require("deployments") };
        var deployment = StackConfig.Read(settings, Directory.GetCurrentDirectory(), Deployment.Instance.StackName).Deployments.Single();
        var args = new RedisArgs { Topology = deployment.Topology, Platform = deployment.Platform, Settings = deployment.Settings, Production = false, Advise = false };
        var provider = new Pulumi.Kubernetes.Provider("cluster", new() { Context = "redisinfra-test", EnableConfigMapMutable = true, EnableSecretMutable = true });
        _ = new Redis(deployment.Name, args, new ComponentResourceOptions { Providers = { provider } });
        if (new Config().GetBoolean("twin") == true)
            _ = new Redis(deployment.Name, args, new() { Parent = new ComponentResource("sample:index:Twin", "second"), Providers = { provider } });
        return new Dictionary<string, object?>();
    }
}
