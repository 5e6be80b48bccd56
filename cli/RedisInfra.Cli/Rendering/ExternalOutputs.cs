using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Rendering;

/// <summary>Narrows the deployments' outputs to what applications outside Kubernetes need.</summary>
internal static class ExternalOutputs
{
    public const string Key = "external";

    private static readonly string[] s_onlyInside = ["nodes", "exporter"];

    /// <summary>Returns a copy of the outputs that has the external addresses in place of the in-cluster ones.</summary>
    /// <exception cref="CommandException">A deployment has no external addresses.</exception>
    public static JsonObject Of(JsonObject outputs)
    {
        var copy = outputs.DeepClone().AsObject();
        foreach (var (name, node) in copy["deployments"] as JsonObject ?? [])
        {
            var deployment = node!.AsObject();
            Require(name, deployment.ContainsKey(Key));
            UseExternal(deployment);
            foreach (var (_, user) in deployment["users"] as JsonObject ?? [])
                UseExternal(user!.AsObject());
            foreach (var output in s_onlyInside)
                deployment.Remove(output);
        }

        return copy;
    }

    public static void Require(string deployment, bool hasExternalAddresses)
    {
        if (hasExternalAddresses)
            return;
        throw CommandException.Usage("not-exposed", $"--external: {deployment} has no external addresses. "
            + $"Set `{ExternalAccess.DomainSetting}` and deploy, or choose another deployment with --deployment");
    }

    private static void UseExternal(JsonObject login)
    {
        foreach (var (output, value) in login[Key] as JsonObject ?? [])
            login[output] = value?.DeepClone();
        login.Remove(Key);
    }
}
