using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;

namespace RedisInfra.Components.Kubernetes;

/// <summary>A Secret with the variables of one user. They resolve only after the checks have passed, so a failed update leaves the Secret as it is.</summary>
internal static class ConnectionSecret
{
    /// <param name="suffix">Distinguishes the deployment's Secrets in Pulumi's state.</param>
    /// <param name="user">Null for the default user.</param>
    /// <param name="hasFixedName">Whether the metadata has a name. Otherwise the provider generates one.</param>
    public static Secret Register(Redis redis, string suffix, string? user, Input<ObjectMetaArgs> metadata, bool hasFixedName)
    {
        var variables = new InputMap<string>();
        foreach (var (key, value) in user is null ? redis.Variables : redis.Users[user].Variables)
            variables.Add(key, value);

        // Pods read their environment only when they start. A new name changes their template, so they restart with the new values.
        var options = new CustomResourceOptions { Parent = redis, Protect = false };
        if (!hasFixedName)
            options.ReplaceOnChanges.Add("data");

        var content = new SecretArgs { Metadata = metadata, Type = "Opaque", StringData = variables };
        if (redis.Engine.IsLive)
            ProviderForm.Encode(content);
        var secret = new Secret($"{redis.GetResourceName()}-connection-{suffix}", content, options);
        redis.Guarded.Add(secret);
        return secret;
    }
}
