using RedisInfra.Backups;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Lists each directive that has another value in the planned deployment than in the source.</summary>
internal sealed class DirectiveDifferences(ServerProfile profile, DeploymentConfig deployment, AdoptedSettings settings)
{
    /// <summary>The starts of the directives that describe a server's host, its files, its peers or its passwords.</summary>
    private static readonly string[] s_ofHost =
    [
        "aclfile", "always-show-logo", "appenddirname", "appendfilename", "bind", "cluster-announce-", "cluster-config-file",
        "cluster-port", "daemonize", "dbfilename", "dir", "logfile", "masterauth", "masteruser", "pidfile", "port", "primaryauth",
        "primaryuser", "proc-title-template", "protected-mode", "replica-announce-", "replicaof", "requirepass", "supervised",
        "tls-ca-cert-", "tls-cert-", "tls-client-", "tls-cluster", "tls-dh-", "tls-key-", "tls-port", "tls-replication",
    ];

    /// <summary>What applications notice when a directive loses one of these values, which are Redis' defaults.</summary>
    private static readonly (string Name, string Value, string Effect)[] s_effects =
    [
        ("maxmemory", "0", "The source has no memory limit. Check that `memory.limit` holds your data at its largest"),
        ("maxmemory-clients", "0", "Clients are disconnected when their buffers exceed that many bytes together. "
            + "To keep the source's behaviour, set `redis.maxmemory-clients` to 0"),
        (OutputBuffers.Name, "normal 0 0 0", "A reply of more bytes closes its connection. "
            + $"To keep the source's behaviour, add `normal 0 0 0` to `redis.{OutputBuffers.Name}`"),
        ("min-replicas-to-write", "0", "A primary refuses writes while it has no replica"),
        ("cluster-require-full-coverage", "yes", "The other shards keep serving while one is down"),
        ("cluster-preferred-endpoint-type", "ip", "Clients must be able to resolve the nodes' names"),
    ];

    /// <summary>The directives that decide a managed service's size, tier and persistence.</summary>
    private static readonly string[] s_ofLayout = ["appendfsync", "appendonly", "cluster-enabled", "maxmemory", "maxmemory-policy", "save"];

    private readonly ILookup<string, string> _planned = DirectivesOf(deployment)
        .ToLookup(directive => directive.Name, directive => directive.Value, StringComparer.Ordinal);

    private readonly List<string> _tuned = [];
    private readonly List<string> _ofHost = [];
    private readonly List<string> _unknown = [];

    /// <summary>Whether a provider configures the servers, so that only the source's own changes can be listed.</summary>
    private bool IsManaged => deployment.Platform.Starter.IsManaged;

    public void List()
    {
        if (IsManaged)
            settings.Warn("redis: the service chooses the directives that the stack file lacks, such as the limits on clients");
        if (profile.Configuration is not { } configuration)
        {
            ListLimits();
            return;
        }

        foreach (var (name, value) in configuration.ExceptBy(IsManaged ? s_ofLayout : [], each => each.Key, StringComparer.Ordinal))
            Compare(name, value);
        WarnOfAll(_tuned, "the deployment also changes these defaults of Redis");
        WarnOfAll(_ofHost, "the deployment has its own addresses, files and passwords, in place of these directives");
        WarnOfAll(_unknown, "these directives have no known default. Copy those that you changed to `extraDirectives`");
    }

    // A managed service's plan has no nodes.
    private static IEnumerable<Directive> DirectivesOf(DeploymentConfig deployment) =>
        deployment.Plan.DataNodes.FirstOrDefault() is { } node
            ? node.Directives
            : deployment.Settings.Directives.Select(given => new Directive(given.Key, given.Value.Text));

    private static bool IsOfHost(string name) =>
        Array.Exists(s_ofHost, start => name.StartsWith(start, StringComparison.Ordinal))
        || name.EndsWith("cpulist", StringComparison.Ordinal);

    private static string ReasonFor(string name, string value)
    {
        if (name == OutputBuffers.Name && OutputBuffers.NamesReplicas(value))
            return ", because it is controlled by `memory.replicaBuffer`";
        var directive = DirectiveCatalog.All.GetValueOrDefault(name);
        return directive is { Form: null } ? $", because it {directive.Text.Split(';')[0]}" : "";
    }

    private void Compare(string name, string theirs)
    {
        var original = ServerDefaults.Of(name);
        var ours = _planned[name].LastOrDefault() ?? original;
        // Only the names of the first two kinds are listed, because a value may be a password.
        if (IsOfHost(name))
        {
            if (theirs != (original ?? ""))
                _ofHost.Add(name);
        }
        else if (ours is null)
        {
            _unknown.Add(name);
        }
        else if (name == OutputBuffers.Name)
        {
            var classes = OutputBuffers.ClassesOf(theirs).Zip(OutputBuffers.ClassesOf(ours), OutputBuffers.ClassesOf(original!));
            foreach (var (from, to, standard) in classes)
                Note(name, from, to, standard);
        }
        else if (!settings.WasLeftOut($"redis.{name}") && !settings.WasLeftOut($"{ExtraDirectiveRules.Setting}.{name}"))
        {
            Note(name, theirs, ours, original);
        }
    }

    private void Note(string name, string theirs, string ours, string? original)
    {
        var isDefault = DefaultDirectives.IsSame(theirs, original);
        var isOnlyDatabase = name == DirectiveRules.Databases && profile.IsCluster && theirs is "1";
        if (DefaultDirectives.IsSame(theirs, ours) || isOnlyDatabase || (isDefault && IsManaged))
            return;

        var change = IsManaged ? $"`{name} {theirs}` is left out" : AdoptedSettings.DescribeChange(name, theirs, ours);
        if (Array.Find(s_effects, each => each.Name == name && each.Value == theirs).Effect is { } effect)
            settings.Warn($"the directive {change}. {effect}");
        else if (isDefault)
            _tuned.Add(change);
        else
            settings.Warn($"the directive {change}{ReasonFor(name, theirs)}");
    }

    private void ListLimits()
    {
        var limits =
            from each in s_effects
            from value in _planned[each.Name]
            where !IsManaged && value != each.Value
            select $"`{each.Name} {value}`";
        WarnOfAll([.. limits], "check that your applications can work with the deployment's limits, which the source may lack");
    }

    private void WarnOfAll(List<string> items, string message)
    {
        if (items.Count > 0)
            settings.Warn($"redis: {message}: {string.Join(", ", items)}");
    }
}
