using System.Collections.Immutable;
using System.Text;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Components.Kubernetes;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>The owner's and the team's side of a user that another stack declares, under mocks.</summary>
public sealed class RedisTeamUserTests
{
    private static readonly NodeAddress s_sentinel = new("data-sentinel-0.data-sentinels.redis.svc.cluster.local", 26379);

    private static readonly TeamAccess s_access = new()
    {
        Deployment = "data",
        Teams = Teams("orders", new() { Keys = ["orders:*", "%R~prices:*"], Commands = ["readwrite", "-eval"], MaxUsers = 2 }),
        Target = ClientTarget.Of(s_sentinel, "sentinel", tls: true) with { SentinelMaster = "mymaster" },
        Authority = "pem",
    };

    [Fact]
    public async Task The_owner_exports_no_secret_to_teams_and_keeps_the_operators_password_out_of_its_targets()
    {
        var settings = new RedisSettings { Auth = new() { Teams = s_access.Teams }, Tls = new() { Enabled = true } };
        var deployed = await KubernetesGraph.Of("sentinel 2 3", settings);

        Assert.False(await Output.IsSecretAsync(deployed.Redis.TeamAccess!));
        var json = await Deployed.Value(deployed.Redis.TeamAccess!);
        Assert.DoesNotContain("secret-of", json);
        Assert.Equal(3, TeamAccess.FromJson(json)!.Target.Addresses.Length);
        Assert.NotNull(TeamAccess.FromJson(json)!.Authority);
        Assert.DoesNotContain("operator-password", (await Deployed.Value(deployed.Redis.Running)).ToJson());
        Assert.All(KubernetesGraph.Manifests(deployed, "StatefulSet"), set => Assert.Contains("orders-team-orders", set.ToJsonString()));
    }

    [Fact]
    public async Task Each_user_gets_its_own_entry_and_logs_in_to_the_sentinels_too()
    {
        var mocks = new RecordingMocks();
        RedisTeamUser? worker = null;
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () =>
        {
            _ = new RedisTeamUser("api", new() { Access = s_access.ToJson(), UserName = "orders", Password = "new", PreviousPassword = "old" });
            worker = new("worker", new() { Access = s_access.ToJson(), UserName = "orders.worker", Keys = ["orders:jobs:*"], Rotation = 1 });
        });

        var entries = mocks.OfType("kubernetes:core/v1:SecretPatch")
            .SelectMany(patch => (IReadOnlyDictionary<string, object>)patch.Inputs["data"])
            .ToDictionary(entry => entry.Key, entry => Encoding.UTF8.GetString(Convert.FromBase64String((string)entry.Value)), StringComparer.Ordinal);
        Assert.Matches($@" {AclUsers.Hashes(["new", "old", "old"])} {AclUsers.Hashes(["old"])[..33]}\d{{32}} ~orders:\* %R~prices:\* \+@read ", entries["user-1"]);
        Assert.Contains($" {AclUsers.Hashes(["secret-of-worker-password-1"])} ~orders:jobs:* +", entries["user-2"]);
        var variables = await Deployed.Value(worker!.Environment);
        Assert.Equal(
            ["orders.worker", "secret-of-worker-password-1", s_sentinel.ToString(), "pem"],
            [variables["SENTINEL_USERNAME"], variables["SENTINEL_PASSWORD"], variables["SENTINEL_ADDRS"], variables["REDIS_CA"]]);
        Assert.True(await Output.IsSecretAsync(worker.Environment));
    }

    [Fact]
    public async Task A_collection_initializer_gives_the_same_rules_as_an_assigned_list()
    {
        var (access, user) = (s_access.ToJson(), "orders");
        Assert.Equal(
            await EntryOf(new() { Access = access, UserName = user, Keys = ["orders:a:*"], Channels = [], Commands = ["read"] }),
            await EntryOf(new() { Access = access, UserName = user, Keys = { "orders:a:*" }, Channels = [], Commands = { "read" } }));
    }

    [Fact]
    public async Task A_list_that_was_only_read_or_copied_is_still_the_default()
    {
        var (access, user) = (s_access.ToJson(), "orders");
        var original = new RedisTeamUserArgs { Access = access, UserName = user };
        var copy = new RedisTeamUserArgs { Access = access, UserName = user, Keys = original.Keys, Channels = null };

        Assert.Contains(" ~orders:* %R~prices:* ", await EntryOf(copy));
        Assert.Contains(" ~orders:* %R~prices:* ", await EntryOf(original));
    }

    [Fact]
    public async Task Adding_an_empty_list_does_not_grant_the_default()
    {
        var list = OptionalList.CreateUnset();
        list.AddRange(new List<string>());

        Assert.Empty((await Deployed.Value(OptionalList.Read(list)))!.Value);
    }

    private static async Task<string> EntryOf(RedisTeamUserArgs args)
    {
        var mocks = new RecordingMocks();
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () => { _ = new RedisTeamUser("api", args); });
        var data = (IReadOnlyDictionary<string, object>)mocks.OfType("kubernetes:core/v1:SecretPatch").Single().Inputs["data"];
        return Encoding.UTF8.GetString(Convert.FromBase64String((string)data["user-1"]));
    }

    [Theory]
    [InlineData("orders", "*", "read", "team-limit-exceeded")]
    [InlineData("orders", "prices:*", "read", "team-limit-exceeded")]
    [InlineData("orders", "orders:*", "+@all", "team-limit-exceeded")]
    [InlineData("orders", "orders:*", "rq", "team-limit-exceeded")]
    [InlineData("orders", "orders:*", "+eval", "team-limit-exceeded")]
    [InlineData("orders", "orders:*", "+json.get", "team-limit-exceeded")]
    [InlineData("orders", "orders:*", "+config", "operator-command")]
    [InlineData("orders", "orders:a b", "read", "invalid-pattern")]
    [InlineData("operator", "orders:*", "read", "invalid-name")]
    [InlineData("orders.a b", "orders:*", "read", "invalid-name")]
    public void A_user_beyond_the_limits_is_refused(string user, string keys, string commands, string code) =>
        Assert.Contains($"[{code}]", Assert.Throws<RunException>(() => new TeamDeclaration(s_access, user, [keys], null, [commands])).Message);

    [Fact]
    public void A_user_keeps_its_entry_and_takes_no_other_users()
    {
        static TeamEntry Place(string user, params TeamEntry[] stored) =>
            TeamEntry.Place(new(s_access, user, null, null, null), new("password", null), SecretWith(stored), []);

        var first = Place("orders");
        var second = Place("orders.worker", first);

        Assert.Equal(("user-2", false), (second.Key, second.IsUnchanged));
        Assert.Equal(("user-2", true), (Place("orders.worker", second).Key, Place("orders.worker", second).IsUnchanged));
        Assert.Contains("[team-limit-exceeded]", Assert.Throws<RunException>(() => Place("orders.third", first, second)).Message);
    }

    [Fact]
    public void A_replaced_password_works_until_the_next_change_and_the_preview_names_each_loss()
    {
        var user = new TeamDeclaration(s_access, "orders", ["orders:*"], null, null) { Stack = "shop/prod" };
        var revoking = new TeamDeclaration(s_access, "orders", ["orders:*"], null, null) { Stack = "shop/prod", AcceptsPrevious = false };
        var narrower = new TeamDeclaration(s_access, "orders", ["orders:eu:*"], null, null) { Stack = "shop/prod" };
        var rival = new TeamDeclaration(s_access, "orders", ["orders:*"], null, null) { Stack = "shop/dev" };
        var first = TeamEntry.Place(user, new("a", null), SecretWith(), []);
        var second = TeamEntry.Place(user, new("b", null), SecretWith(first), []);
        string WarningOf(TeamDeclaration next, SuppliedPassword password) => Assert.Single(next.FindWarnings(password, SecretWith(second)));

        Assert.True(SecretWith(second).UserOf(user)!.Passwords!.Accepts(AcceptedPasswords.HashOf("a")));
        Assert.True(TeamEntry.Place(user, new("b", null), SecretWith(second), []).IsUnchanged);
        Assert.Empty(user.FindWarnings(new("b", null), SecretWith(first)));
        Assert.Empty(user.FindWarnings(new("b", null), SecretWith(second)));
        MessageAssert.Contains("previous password ... [clients-cut-off]", WarningOf(user, SuppliedPassword.Unknown));
        MessageAssert.Contains("current password ... [clients-cut-off]", WarningOf(revoking, new("c", null)));
        MessageAssert.Contains("orders:* ... [clients-cut-off]", WarningOf(narrower, new("b", null)));
        MessageAssert.Contains("shop/prod ... [name-conflict]", WarningOf(rival, new("b", null)));
    }

    [Theory]
    [InlineData("replication 1", null)]
    [InlineData("sentinel 2 3", "redis.example.com")]
    [InlineData("cluster 3 1", "redis.example.com")]
    public async Task A_team_reads_only_its_own_Secret_and_gets_the_same_variables_as_a_central_user(string size, string? domain)
    {
        var settings = new RedisSettings
        {
            Auth = new() { Teams = s_access.Teams, Users = new SettingsMap<UserSettings> { ["shop"] = new() { Keys = ["*"] } } },
            Tls = new() { Enabled = true },
            Networking = new() { Allow = ["10.0.0.0/8"] },
        };
        var service = domain is null ? new() : new ServiceSettings { Type = ServiceAccess.LoadBalancer, Domain = domain };
        var owner = await KubernetesGraph.Of(size, settings, new() { Namespace = "redis", Service = service }, name: "data");
        var secret = owner.Mocks.OfType("kubernetes:core/v1:Secret").Single(resource => resource.Name == "data-team-orders");
        var mocks = new ClusterMocks(secret.Inputs);

        var json = await ReadAccessAsync(mocks);

        Assert.Equal(["redis/data-team-orders"], mocks.Read);
        Assert.Equal(await Deployed.Value(owner.Redis.TeamAccess!), json);
        Assert.DoesNotMatch("secret-of|key-of", json);
        var central = owner.Redis.Users["shop"];
        var ofTeam = ClientView.Of(TeamAccess.FromJson(json)!, "shop", central.Password);
        Assert.Equal(await Deployed.Value(ClientView.Join(central.Variables)), await Deployed.Value(ClientView.Join(ofTeam.Variables)));
        Assert.Equal(await VariablesOf(central.External), await VariablesOf(ofTeam.External));

        static async Task<ImmutableDictionary<string, string>> VariablesOf(ExternalConnection? external) =>
            external is null ? [] : await Deployed.Value(ClientView.Join(external.Variables));
    }

    [Fact]
    public async Task The_Secret_of_an_earlier_release_is_refused() => Assert.Contains(
        "[team-access-missing]", (await Assert.ThrowsAnyAsync<Exception>(() => ReadAccessAsync(new([])))).Message);

    private static async Task<string> ReadAccessAsync(ClusterMocks mocks)
    {
        Output<string>? access = null;
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false }, () => { access = RedisTeamUser.ReadAccess("redis", "data", "orders"); });
        Assert.False(await Output.IsSecretAsync(access!));
        return await Deployed.Value(access!);
    }

    [Fact]
    public void A_flush_is_expected_if_a_team_may_run_one() =>
        Assert.True(new AuthSettings { Teams = Teams("cache", new() { Keys = ["*"], Commands = ["readwrite", "+flushdb"] }) }.DefaultMayFlush);

    [Theory]
    [InlineData("operator", "read", "name-conflict")]
    [InlineData("shop", "read", "name-conflict")]
    [InlineData("Orders.eu", "read", "invalid-name")]
    [InlineData("orders", "+@admin", "operator-command")]
    [InlineData("orders", "+json.get", "invalid-acl-rule")]
    public void The_owner_cannot_give_a_team_another_users_name_or_unsafe_commands(string team, string commands, string code)
    {
        var auth = new AuthSettings { Teams = Teams(team, new() { Keys = ["a:*"], Commands = [commands] }) };
        auth = auth with { Users = auth.Users.Entries.Add("shop.eu", new() { Keys = ["*"] }) };

        Assert.Equal(code, Assert.Single(TeamRules.Validate(auth)).Code);
    }

    private static TeamSecretContent SecretWith(params TeamEntry[] entries) =>
        new("uid", entries.SelectMany(entry => entry.Data).ToImmutableDictionary(StringComparer.Ordinal));

    private static ImmutableSortedDictionary<string, TeamSettings> Teams(string name, TeamSettings team) =>
        ImmutableSortedDictionary<string, TeamSettings>.Empty.Add(name, team);

    /// <summary>Answers every read with one object.</summary>
    private sealed class ClusterMocks(ImmutableDictionary<string, object> state) : IMocks
    {
        public List<string?> Read { get; } = [];

        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
        {
            Read.Add(args.Id);
            return Task.FromResult<(string?, object)>((args.Id, state));
        }

        public Task<object> CallAsync(MockCallArgs args) => Task.FromResult<object>(args.Args);
    }
}
