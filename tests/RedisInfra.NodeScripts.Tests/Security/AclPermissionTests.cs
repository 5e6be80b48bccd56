using System.Collections.Immutable;
using RedisInfra.NodeScripts.Tests.Support;
using RedisInfra.Topology;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Checks each user's ACL permissions against every command of a real server.</summary>
public sealed class AclPermissionTests
{
    private static readonly string[] s_defaultPrivileged = ["client|list", "info", "role", "sort", "sort_ro"];

    private static readonly ImmutableSortedDictionary<string, string[]> s_privilegedByUser = new Dictionary<string, string[]>(StringComparer.Ordinal)
    {
        ["default"] = s_defaultPrivileged,
        ["replication"] = ["client|kill", "config|rewrite", "info", "psync", "replconf", "replicaof", "role", "slaveof"],
        ["monitor"] = ["info", "latency|histogram", "latency|latest", "slowlog|len"],
        ["reader"] = ["info", "role"],
        ["shop"] = ["info", "role"],
        ["worker"] = ["info", "role"],
        ["bull"] = ["info", "role"],
        ["everything"] = ["info", "role"],
        ["asked"] = s_defaultPrivileged,
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    private static readonly AuthSettings s_auth = new()
    {
        Users = new Dictionary<string, UserSettings>(StringComparer.Ordinal)
        {
            ["reader"] = User("read"),
            ["shop"] = User("readwrite"),
            ["worker"] = User("queue"),
            ["bull"] = User("bullmq"),
            ["everything"] = User("+@all"),
            ["asked"] = User([.. s_defaultPrivileged.Select(c => $"+{c}")]),
        }.ToImmutableSortedDictionary(StringComparer.Ordinal),
        DisabledCommands = ["eval", "substr"],
    };

    [Fact, Runs(Needs.Redis)]
    public async Task Only_the_operator_has_admin_and_dangerous_commands_beyond_the_listed_exceptions()
    {
        using var lab = Lab.Standalone();
        AclTestHelper.Write(lab, lab.First, s_auth);
        await lab.Up();
        using var server = lab.First.Connect();
        var calls = AclTestHelper.CallsOf(server);
        var categories = calls.ToDictionary(c => c.Command, c => server.Send("COMMAND", "INFO", c.Command), StringComparer.Ordinal);
        foreach (var (user, lent) in s_privilegedByUser)
        {
            var allowed = AclTestHelper.Allowed(server, calls, user).ToList();
            Assert.NotEmpty(allowed);
            Assert.Equal(lent, allowed.Where(c => categories[c].Contains("@admin", StringComparison.Ordinal) || categories[c].Contains("@dangerous", StringComparison.Ordinal)));
            Assert.True(user is "default" or "replication" || !allowed.Any(c => c.StartsWith("function|", StringComparison.Ordinal) || c is "script|flush" or "script|kill"), user);
            Assert.DoesNotContain("eval", allowed);
            Assert.DoesNotContain("substr", allowed);
        }
        Assert.Equal(calls.Select(c => c.Command), AclTestHelper.Allowed(server, calls, "operator"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Sentinels_refuse_everything_but_discovery_without_the_operators_password()
    {
        using var lab = Lab.Sentinel(nodes: 2, sentinels: 3);
        foreach (var sentinel in lab.Sentinels)
            AclTestHelper.Write(lab, sentinel, s_auth);
        await lab.Up();
        using var server = lab.Sentinels[0].Connect();
        var calls = AclTestHelper.CallsOf(server);
        string[] connection = ["auth", "client", "command", "hello", "info", "ping", "psubscribe", "punsubscribe", "role", "subscribe", "unsubscribe"];
        string[] discovery = ["ckquorum", "get-master-addr-by-name", "master", "masters", "myid", "replicas", "sentinels", "slaves"];
        string[] discoveryOfMonitor = ["ckquorum", "masters", "replicas", "sentinels", "slaves"];
        foreach (var user in s_privilegedByUser.Keys.Except(["replication"]))
        {
            var allowed = AclTestHelper.Allowed(server, calls, user).ToList();
            Assert.Equal(
                (user is "monitor" ? discoveryOfMonitor : discovery).Select(c => $"sentinel|{c}"), allowed.Where(c => c.StartsWith("sentinel", StringComparison.Ordinal)));
            Assert.Subset(connection.ToHashSet(StringComparer.Ordinal), allowed.Select(c => c.Split('|')[0]).Except(["sentinel"], StringComparer.Ordinal).ToHashSet(StringComparer.Ordinal));
            Assert.DoesNotContain("client|kill", allowed);
            Assert.DoesNotContain("client|pause", allowed);
        }
        Assert.Equal(["sentinel|is-master-down-by-addr"], AclTestHelper.Allowed(server, calls, "replication").Where(c => c.StartsWith("sentinel", StringComparison.Ordinal)));
        using var stranger = new RespConnection(lab.Sentinels[0].Port, "default", "wrong");
        Assert.StartsWith("-NOAUTH", stranger.Send("SENTINEL", "MASTERS"), StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_library_evaluates_random_ACL_rules_as_the_server_does()
    {
        using var lab = await Lab.Standalone().Up();
        using var server = lab.First.Connect();
        var known = AclCatalog.Commands.ToHashSet(StringComparer.Ordinal);
        var calls = AclTestHelper.CallsOf(server).Where(c => known.Contains(c.Command)).ToList();
        Assert.Equal(known.Where(c => AclCatalog.Family(c).Count() == 1).Order(StringComparer.Ordinal), calls.Select(c => c.Command));
        var random = new Random(1);
        string[] rules =
        [
            .. AclRules.Presets.Keys, .. AclCatalog.Categories.SelectMany(c => new[] { $"+@{c}", $"-@{c}" }),
            .. AclCatalog.Commands.SelectMany(c => new[] { $"+{c}", $"-{c}" }),
        ];
        for (var i = 0; i < 30; i++)
        {
            var user = new UserSettings { Keys = ["*"], Channels = ["*"], Commands = [.. random.GetItems(rules, 1 + (i % 6))] };
            var acl = new AclRules(user, ["eval"]);
            Assert.Equal("OK", server.Send(["ACL", "SETUSER", "random", "reset", "on", .. acl.ToString().Split(' ')]));
            Assert.Equal(calls.Select(c => c.Command).Where(acl.Allows), AclTestHelper.Allowed(server, calls, "random"));
        }
    }

    private static UserSettings User(params ImmutableArray<string> commands) => new() { Keys = ["*"], Channels = ["*"], Commands = commands };
}
