using System.Globalization;
using Pulumi;
using Pulumi.AzureNative.Redis;
using Pulumi.AzureNative.Redis.Inputs;
using Cache = Pulumi.AzureNative.Redis;

namespace RedisInfra.Components.Azure;

/// <summary>Registers a cache's child resources: the patch schedule, firewall rules, access assignments and geo-replication link.</summary>
/// <param name="cacheName">Resolves once the cache is ready.</param>
internal sealed class CacheParts(PlatformRequest request, CachePlan plan, Output<string> group, Output<string> cacheName)
{
    /// <param name="endpoint">The private endpoint, if there is one.</param>
    public IEnumerable<CustomResource> Register(Cache.Redis cache, IEnumerable<Resource> endpoint)
    {
        List<CustomResource> parts = [.. RegisterPatchSchedule(), .. RegisterFirewallRules(), .. RegisterAccessAssignments(cache)];

        // The link comes last, because a cache takes no other change while it is being linked.
        return [.. parts, .. RegisterGeoLink([.. parts, .. endpoint])];
    }

    private IEnumerable<CustomResource> RegisterPatchSchedule()
    {
        if (plan.Service.Maintenance.IsEmpty)
        {
            yield break;
        }

        var args = new PatchScheduleArgs { Default = "default", Name = cacheName, ResourceGroupName = group };
        foreach (var window in plan.Service.Maintenance)
        {
            args.ScheduleEntries.Add(new ScheduleEntryArgs
            {
                DayOfWeek = DayOf(window.Day),
                StartHourUtc = window.StartHour,
                MaintenanceWindow = string.Create(CultureInfo.InvariantCulture, $"PT{window.Hours}H"),
            });
        }

        yield return new PatchSchedule(Name("patches"), args, request.Child());
    }

    private IEnumerable<CustomResource> RegisterFirewallRules()
    {
        foreach (var rule in plan.Service.Firewall)
        {
            yield return new FirewallRule(Name($"firewall-{rule.Name}"), new FirewallRuleArgs
            {
                RuleName = rule.Name,
                CacheName = cacheName,
                ResourceGroupName = group,
                StartIP = rule.Start,
                EndIP = rule.End,
            }, request.Child());
        }
    }

    // Each assignment depends on the previous one, because the service accepts only one at a time (R13).
    private IEnumerable<CustomResource> RegisterAccessAssignments(Cache.Redis cache)
    {
        CustomResource last = cache;
        foreach (var identity in plan.NewAssignments)
        {
            yield return last = new AccessPolicyAssignment(Name($"access-{identity.Name}"), new AccessPolicyAssignmentArgs
            {
                AccessPolicyAssignmentName = identity.Name,
                AccessPolicyName = identity.Policy ?? "Data Contributor",
                CacheName = cacheName,
                ObjectId = identity.ObjectId,
                ObjectIdAlias = identity.Name,
                ResourceGroupName = group,
            }, request.Child(last));
        }
    }

    private IEnumerable<CustomResource> RegisterGeoLink(IEnumerable<Resource> after)
    {
        if (plan.Service.Geo is { } geo)
        {
            yield return new LinkedServer(Name("link"), new LinkedServerArgs
            {
                LinkedServerName = geo.Secondary.Value.Split('/')[^1],
                LinkedRedisCacheId = geo.Secondary,
                LinkedRedisCacheLocation = geo.Location,
                Name = cacheName,
                ResourceGroupName = group,
                ServerRole = ReplicationRole.Secondary,
            }, request.Child(after));
        }
    }

    private string Name(string suffix) => $"{request.Name}-{suffix}";

    private static Cache.DayOfWeek DayOf(System.DayOfWeek day) => day switch
    {
        System.DayOfWeek.Monday => Cache.DayOfWeek.Monday,
        System.DayOfWeek.Tuesday => Cache.DayOfWeek.Tuesday,
        System.DayOfWeek.Wednesday => Cache.DayOfWeek.Wednesday,
        System.DayOfWeek.Thursday => Cache.DayOfWeek.Thursday,
        System.DayOfWeek.Friday => Cache.DayOfWeek.Friday,
        System.DayOfWeek.Saturday => Cache.DayOfWeek.Saturday,
        _ => Cache.DayOfWeek.Sunday,
    };
}
