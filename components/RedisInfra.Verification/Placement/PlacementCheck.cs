using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Checks whether the deployment would survive the loss of any one Kubernetes node or zone. It runs once, after the other checks have let the roles
/// settle, because waiting moves no pod.
/// </summary>
/// <remarks>
/// <para>On Kubernetes, the deployment would survive the loss of a Kubernetes node or zone. A risk is a warning, unless a required <c>spread</c> or
/// <c>zoneSpread</c> is broken: one of them holds all pods of a shard, or so many voters that the rest have no quorum and no switchover helps. The
/// verification Job runs this check only with the <c>zone</c> drill.</para>
/// </remarks>
internal static class PlacementCheck
{
    private const string Name = "placement";

    public static async Task<CheckResult> RunAsync(VerificationContext context, INodeLocator locator, CancellationToken cancellation)
    {
        if (context.Shape.ReplicasPerPrimary == 0)
            return new(Name, VerificationStatus.NotApplicable, "there is no replica to take over [no-replica]");
        try
        {
            return Judge(context.Deployment, await Shard.FindAsync(context.Deployment, context.Nodes), await locator.LocateAsync(cancellation));
        }
        catch (RedisNodeException e)
        {
            return Unknown(e.Message);
        }
    }

    /// <summary>Fails only if a required spread is not met and nodes would have to move. Every other risk is a warning.</summary>
    public static CheckResult Judge(RunningDeployment deployment, ImmutableArray<Shard> shards, NodeLocations locations)
    {
        if (deployment.Nodes.Any(node => !locations.ByNode.ContainsKey(node.Name)))
            return Unknown(locations.WhyUnknown);
        if (shards.Length != deployment.Shape.Primaries)
            return Unknown("the roles are not as planned");
        var all = deployment.Nodes.Select(node => locations.ByNode[node.Name]).ToList();
        List<string> verdicts = [], problems = [], warnings = [];

        Examine("Kubernetes node", "platform.spread", all.TrueForAll(location => location.RequiresHostSpread), location => location.Host);
        if (all.Exists(location => location.Zone is null))
        {
            warnings.Add($"the zones are unknown: {locations.WhyUnknown} [placement-unknown]");
        }
        else
        {
            Examine("zone", "platform.zoneSpread", all.TrueForAll(location => location.RequiresZoneSpread), location => location.Zone!);
            if (ZoneLabels.WarningFor(deployment.Shape, all) is { } unlabelled)
                warnings.Add(unlabelled);
        }

        return new(Name, problems.Count == 0 ? VerificationStatus.Passed : VerificationStatus.Failed, string.Join("; ", problems.Count == 0 ? verdicts : problems))
        {
            Warning = warnings.Count == 0 ? null : string.Join("; ", warnings),
        };

        void Examine(string kind, string setting, bool isRequired, Func<NodeLocation, string> domainOf)
        {
            var domains = new FailureDomains(deployment, shards, node => domainOf(locations.ByNode[node.Name]));
            var fatal = domains.All.Where(domain => domains.LossesWith(domain).Any()).ToList();
            if (fatal.Count == 0)
            {
                var manually = deployment.Shape.Failover == FailoverMode.Manual ? ", with a manual failover" : "";
                verdicts.Add($"survives the loss of any one of {domains.All.Length} {kind}s{manually}");
                return;
            }

            verdicts.Add($"would not survive the loss of {kind} {string.Join(" or ", fatal)}");
            var remedy = domains switch
            {
                { IsMisplaced: true } => $"With enough {kind}s and `{setting}: required`, move one of these pods with `redisinfra repair --replace-volume`",
                { NeedsSwitchover: true } => "A switchover would spread the primaries",
                _ => $"Use more {kind}s",
            };
            var losses = fatal.Select(domain => $"{kind} {domain} holds {string.Join(" and ", domains.LossesWith(domain))}");
            (isRequired && domains.IsMisplaced ? problems : warnings).Add($"{string.Join("; ", losses)}. {remedy} [single-point-of-failure]");
        }
    }

    private static CheckResult Unknown(string reason)
    {
        var text = $"it is unknown whether the deployment survives the loss of a Kubernetes node or a zone: {reason} [placement-unknown]";
        return new(Name, VerificationStatus.NotApplicable, text) { Warning = text };
    }
}
