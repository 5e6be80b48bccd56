using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Carries over the options of a source's sentinels, and lists those that the deployment changes.</summary>
internal sealed class SentinelAdoption(ServerProfile profile, AdoptedSettings settings)
{
    /// <summary>The options that a sentinel shows, except its own login. Each setting takes a time.</summary>
    private static readonly (string Name, string Default, string? Setting)[] s_options =
    [
        ("down-after-milliseconds", "30000", "failover.downAfter"),
        ("failover-timeout", "180000", "failover.timeout"),
        ("parallel-syncs", "1", null),
        ("notification-script", "", null),
        ("client-reconfig-script", "", null),
        ("resolve-hostnames", "no", null),
        ("announce-hostnames", "no", null),
        ("loglevel", "notice", null),
    ];

    public void Add()
    {
        if (profile.Sentinel is not { Monitored: var monitored } sentinel)
            return;
        settings.Set("topology.master", monitored["name"]);
        settings.Set("topology.quorum", AdoptedSettings.ValueOf(monitored["quorum"]));
        if (sentinel.IsOpen)
            settings.Set("auth.anonymousDiscovery", true);
        // Redis' default times are not kept, because they make a failover slow.
        foreach (var (name, original, setting) in s_options)
        {
            if (setting is not null && monitored[name] != original)
                settings.Set(setting, $"{monitored[name]}ms");
        }
    }

    public void ListDifferences(RedisPlan plan)
    {
        if (profile.Sentinels == 0)
            return;
        if (plan.Sentinels.FirstOrDefault() is not { } planned)
        {
            settings.Warn("topology: the source has sentinels, but the deployment has none. Its clients must connect without them");
        }
        else if (profile.Sentinel is { } sentinel)
        {
            ListOptions(sentinel, planned);
            ListAccess(sentinel);
        }
        else
        {
            settings.Warn(
                "topology.master: the sentinels' options and their name for the primary are unknown. The deployment's sentinels use "
                + "mymaster, and need a password unless you set `auth.anonymousDiscovery`. Pass a sentinel to --from to keep yours");
        }
    }

    private void ListOptions(SentinelProfile sentinel, NodePlan planned)
    {
        foreach (var (name, original, setting) in s_options)
        {
            var theirs = sentinel.Monitored.GetValueOrDefault(name) ?? sentinel.Options.GetValueOrDefault(name) ?? original;
            var ours = planned.Directives
                .Where(directive => directive.Name.Split(' ') is ["sentinel", var option, ..] && option == name)
                .Select(directive => directive.Value)
                .FirstOrDefault(original);
            var remedy = setting is null ? "" : $". See `{setting}`";
            if (theirs != ours)
                settings.Warn($"the sentinel option {AdoptedSettings.DescribeChange(name, theirs, ours)}{remedy}");
        }

        if (sentinel.Options.Count == 0)
            settings.Warn("the sentinels do not answer SENTINEL CONFIG GET, so their global options were taken for the defaults");
        foreach (var (name, value) in sentinel.Options.Where(option => option.Key is "announce-ip" or "announce-port"))
        {
            if (value is not ("" or "0"))
                settings.Warn($"the sentinel option `{name} {value}` is left out, because the platform gives the addresses");
        }
    }

    private void ListAccess(SentinelProfile sentinel)
    {
        if (sentinel is { IsOpen: false, HasOwnPassword: true })
            settings.Warn("auth.password: the source's sentinels have their own password, but the deployment's take the data nodes'");
        if (string.Join(", ", sentinel.Users.Where(user => user != AclUsers.Application)) is { Length: > 0 } users)
            settings.Warn($"auth.users: the sentinels' own users are left out ({users}). The deployment's have the data nodes' users");
        if (sentinel.OtherPrimaries.Count > 0)
            settings.Warn($"the sentinels also monitor {string.Join(", ", sentinel.OtherPrimaries)}. Each needs its own deployment");
        settings.Warn("auth: on the sentinels, only the user operator may change anything, as with SENTINEL FAILOVER, SET or RESET");
    }
}
