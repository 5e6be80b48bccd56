using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Warnings and notes about a change that is allowed, but affects clients.</summary>
internal static class ChangeAdvice
{
    public static IEnumerable<SettingAdvice> Of(DeploymentSpec previous, PlannedDeployment planned)
    {
        var next = planned.ToSpec();
        if (previous.Platform != next.Platform)
            yield break;
        foreach (var advice in planned.Rules.Advise(previous, next).Concat(GatewayChanges.Advise(previous, next)))
            yield return advice;
        foreach (var advice in new TlsStepRules(previous, next).Advise())
            yield return advice;
    }

    /// <summary>Returns the path of a changed setting that stops updated nodes from reaching the nodes not yet updated, or null if there is none.</summary>
    public static string? FindSettingRequiringFullRestart(DeploymentSpec previous, DeploymentSpec next)
    {
        // TlsStepRules refuses every such change.
        if (previous.HasBothPorts || next.HasBothPorts)
            return null;
        if (previous.Auth != next.Auth)
            return "auth.enabled";
        if (previous.Tls != next.Tls)
            return "tls.enabled";
        var moves = next.DataNodes.Any(
            node => previous.DataNodes.Any(was => was.Name == node.Name && (was.Host, was.Port) != (node.Host, node.Port)));
        return moves ? "networking.port" : null;
    }
}
