using System.Collections.Immutable;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>What the preview says of users and certificates.</summary>
public sealed class AccessChangeTests
{
    private static readonly SentinelTopology s_topology = new() { Replicas = 1, Sentinels = 3 };

    [Theory]
    [InlineData("~shop:* +get", "~* +@read", "")]
    [InlineData("~shop:* +get", "%R~shop:* %W~sh* +get", "")]
    [InlineData("~shop:* +get", "~shop:? +get", "keys shop:*,")]
    [InlineData("~shop:* +get", "%R~* +get", "keys shop:* for writing")]
    [InlineData("&shop:*", "&*", "")]
    [InlineData("&shop:*", "&sh*", "channels shop:*")]
    [InlineData("+@all", "+@all -eval", "commands eval")]
    [InlineData("+get +@json +ft.create", "+get", "commands @json, ft.create")]
    public void Only_narrower_rules_lose_rights(string before, string after, string lost)
    {
        var losses = LostRights.Between([.. before.Split(' ')], [.. after.Split(' ')]).ToList();

        Assert.Equal(lost.Length > 0 ? 1 : 0, losses.Count);
        Assert.All(losses, loss => Assert.Contains(lost, loss, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(0, true, 1, true, false)]
    [InlineData(1, true, 1, true, false)]
    [InlineData(1, true, 2, true, true)]
    [InlineData(1, false, 2, true, false)]
    [InlineData(1, true, 1, false, true)]
    [InlineData(0, true, 1, false, true)]
    public void A_rotation_locks_out_only_if_a_generation_that_was_handed_out_ends(int from, bool accepted, int to, bool accepts, bool locksOut)
    {
        var before = new RedisSettings { Auth = new() { Rotation = from, AcceptFormer = accepted } };
        var passwords = Generations.Valid(from, accepted).Select(generation => $"generated-{generation}");

        var change = Compare(before, new() { Auth = new() { Rotation = to, AcceptFormer = accepts } }, FilesWith([.. passwords]));

        Assert.Equal(locksOut, !change.Lockouts.IsEmpty);
    }

    [Theory]
    [InlineData("orders", "ord*", 10, null)]
    [InlineData("orders", "orders:eu:*", 10, "keys orders:*")]
    [InlineData("orders", "orders:*", 5, "user-5")]
    [InlineData("billing", "orders:*", 10, "removed")]
    public void Narrower_limits_of_a_team_concern_all_its_users(string team, string keys, int maxUsers, string? cause)
    {
        static RedisSettings With(string name, TeamSettings limits) => new() { Auth = new() { Teams = new AuthSettings().Teams.Entries.Add(name, limits) } };
        var before = With("orders", new() { Keys = ["orders:*"] });
        var files = FilesWith(["current", "next"]);
        var remembered = new RunningDeployment
        {
            Name = "cache",
            Topology = "sentinel",
            Platform = "kubernetes",
            Shape = Describe(before).ToSpec().Shape,
            Nodes = [],
            Logins = DeployedUser.FormatAll(before.Auth, ImmutableDictionary<string, ImmutableArray<string>>.Empty.Add("default", ["current", "next"])),
        };
        var after = Describe(With(team, new() { Keys = [keys], MaxUsers = maxUsers }));

        var change = AccessChange.Between(
            Describe(before).ToSpec(), new(files, remembered), after, [new("auth.teams.orders.maxUsers", null, $"{maxUsers}")], DateTimeOffset.UtcNow);

        Assert.Equal(cause is null ? 0 : 1, change.Lockouts.Length);
        Assert.All(change.Lockouts, lockout => Assert.True(lockout.Concerns("orders.worker") && lockout.Cause.Contains(cause!, StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("shop", true, null, null)]
    [InlineData("web", true, null, "shop")]
    [InlineData("shop", false, null, "")]
    [InlineData("shop", true, "own", null)]
    public void Only_a_change_without_an_overlap_needs_consent(string user, bool enabled, string? secret, string? lockedOut)
    {
        static AuthSettings With(string name) => new() { Users = new AuthSettings().Users.Entries.Add(name, new() { Keys = ["*"] }) };
        var files = DeployedFiles.OfAccepted($"default {AclUsers.Hashes(["a", "b"])}\nshop {AclUsers.Hashes(["c", "d"])}\n");
        var next = Describe(new() { Auth = enabled ? With(user) with { ExistingSecret = secret } : new() { Enabled = false } });

        var changes = new UserChanges(Describe(new() { Auth = With("shop") }).ToSpec(), new(files, remembered: null), next, [], DateTimeOffset.UtcNow);

        Assert.Equal(lockedOut is null ? [] : [lockedOut], changes.FindUnavoidable().Select(lockout => lockout.User ?? ""));
    }

    [Fact]
    public void Without_the_deployed_users_the_preview_promises_nothing()
    {
        var change = Compare(new(), new(), DeployedFiles.None);

        var impact = new ChangeImpact("cache") { Access = change, Settings = [new("auth.rotation", null, "1")] };
        Assert.Contains(ChangeImpactText.Facts(impact), fact => fact.Fact.EndsWith("[access-unknown]", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(80, true)]
    [InlineData(100, false)]
    [Runs(Needs.Linux)] // the test's CA sets a file mode
    public void A_renewal_restarts_the_sentinels(int daysLeft, bool restarts)
    {
        var directory = Directory.CreateTempSubdirectory();
        using var authority = new TestAuthority(directory.FullName);
        var certificate = File.ReadAllText(authority.Issue("node", daysLeft, "localhost").Certificate);
        directory.Delete(recursive: true);
        var files = new[] { "ca.crt", "tls.crt", "tls.key" }.ToDictionary(name => $"form/secrets/{name}", _ => certificate);
        var settings = new RedisSettings { Tls = new() { Enabled = true } };
        var spec = Describe(settings).ToSpec();

        var impact = new ChangeImpactAnalyzer(spec, spec, []) { Access = Compare(settings, settings, new(files)) }.Analyze([]);

        Assert.Equal(restarts ? ["cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2"] : [], impact.NodesThat(NodeAction.Restarts));
    }

    private static DeployedFiles FilesWith(ImmutableArray<string> passwords) => new(new Dictionary<string, string>
    {
        ["form/conf/deployment.env"] = "AUTH='yes'",
        ["form/secrets/accepted"] = $"default {AclUsers.Hashes(passwords)}\n",
        [DeployedFiles.UserRules] = AclUsers.OwnRules(NodeKind.Data, monitored: false, new()),
    });

    private static AccessChange Compare(RedisSettings before, RedisSettings after, DeployedFiles files) =>
        AccessChange.Between(Describe(before).ToSpec(), new(files, remembered: null), Describe(after), [], DateTimeOffset.UtcNow);

    private static PlannedDeployment Describe(RedisSettings settings)
    {
        var platform = new KubernetesPlatform();
        return Planned.Of("cache", s_topology, platform, settings).Describe();
    }
}
