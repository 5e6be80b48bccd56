using RedisInfra.Topology;
using static RedisInfra.Components.Tests.TeamPod;

namespace RedisInfra.Components.Tests;

/// <summary>What <c>teams.sh</c> makes of declarations, also of those that no <see cref="RedisTeamUser"/> would write.</summary>
[Runs(Needs.Redis)]
public sealed class TeamScriptTests
{
    private static readonly TeamSettings s_orders = new()
    {
        Keys = ["orders:*", "%R~prices:*"],
        Channels = ["orders:*"],
        Commands = ["readwrite", "-hscan", "-@geo"],
    };

    [Theory]
    [InlineData("~* +@read +@write", "SET orders:1 x", "SET billing:1 x")]
    [InlineData("allkeys ~orders:* +@read", "GET orders:1", "GET billing:1")]
    [InlineData("~prices:* %R~prices:eu:* +@read +@write", "GET prices:eu:1", "SET prices:eu:1 x")]
    [InlineData("~orders* +@read", "GET orders:1", "GET ordersheet")]
    [InlineData("&* +publish", "PUBLISH orders:new x", "PUBLISH __sentinel__:hello x")]
    [InlineData("~orders:* +@all +@admin allcommands +get", "GET orders:1", "CONFIG GET masterauth")]
    [InlineData("~orders:* +acl +acl|setuser +ACL +get", "GET orders:1", "ACL SETUSER orders allkeys")]
    [InlineData("~orders:* +@write +@dangerous +flushall", "SET orders:1 x", "FLUSHALL")]
    [InlineData("~orders:* +get (~* +@all)", "GET orders:1", "GET billing:1")]
    [InlineData("~orders:* +get +no.such -no-such +@nothing * $(reboot)", "GET orders:1", "SET orders:1 x")]
    [InlineData("~orders:* +get\nuser billing reset on nopass ~* +@all", "GET orders:1", "GET billing:1")]
    [InlineData("~orders:* +@read +hscan +geopos", "GET orders:1", "HSCAN orders:1 0")]
    [InlineData("~orders:* +@read +geopos", "GET orders:1", "GEOPOS orders:1")]
    [InlineData("~orders:* +@write +getdel nopass", "SET orders:1 x", "GETDEL orders:1")]
    public async Task A_user_gets_only_what_is_within_the_limits(string rules, string allowed, string denied)
    {
        using var pod = new TeamPod(s_orders);
        pod.Write("teams/orders/user-1", Declaration("orders", rules));
        var probes = $"may orders {allowed}; may orders {denied}; may billing GET orders:1; call - ACL LIST | grep -c nopass";

        var run = await pod.RunAsync($"{probes}; sync; {probes}");

        Assert.Equal("yes no no 2 yes no no 2 ", run.Output.Replace('\n', ' '));
        Assert.Contains($"entry user-1 of team orders: user orders gets only the part of revision {Revision}", run.Error);
    }

    [Fact]
    public async Task Invalid_declarations_are_ignored_and_harm_no_other_user()
    {
        using var pod = new TeamPod(s_orders with { Keys = ["*"], Channels = ["*"] });
        string[] invalid =
        [
            "", "orders.a", "orders.b " + Revision, $"orders.c {Revision} nopass ~*", $"orders.d {Revision} #abc >plain", "orders.e x y",
            Declaration("operator", "~*"), Declaration("default", "~*"), Declaration("billing", "~*"), Declaration("ordersheet", "~*"),
            Declaration("orders.central", "~*"), Declaration("orders", "-@all"), Declaration("orders.*", "~*"),
            Declaration("orders.f", "~a\"b"), Declaration("orders.g", "~a\\"), Declaration("orders.h", "~[a]"),
            Declaration("orders.i", "~a\0b"), Declaration("orders.j", "~ä"), Declaration("orders.k", $"~{new string('a', 1 << 20)}"),
        ];
        pod.Write("teams/orders/user-1", Declaration("orders", "~* ~a %R~b &* &c +get"));
        foreach (var (i, text) in invalid.Index())
            pod.Write($"teams/orders/user-{i + 2}", text);

        var run = await pod.RunAsync("users; sync; users; may orders GET x; may billing GET billing:1; may orders.central GET x");

        const string Users = "billing default orders orders.central";
        Assert.Equal($"{Users}\n{Users}\nyes\nyes\nno\n", run.Output);
        Assert.Equal(invalid.Length, run.Error.Split('\n').Count(line => line.EndsWith("[team-user-refused]", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_change_touches_only_its_user_and_is_logged_once()
    {
        using var pod = new TeamPod(s_orders);
        pod.Write("teams/orders/user-1", Declaration("orders", "~orders:* +get"));
        pod.Write("worker", Declaration("orders.worker", "~orders:* +get"));

        var run = await pod.RunAsync("""
            call - ACL SETUSER by-hand >/dev/null
            sync; cp worker teams/orders/user-2
            watch_teams; users
            sync; users
            rm teams/orders/user-1; sync; users
            rm config/team.orders config/team.billing; sync; users
            """);

        Assert.Equal(
            [
                "billing by-hand default orders orders.central", "billing by-hand default orders orders.central orders.worker",
                "billing by-hand default orders.central orders.worker", "by-hand default orders.central",
            ],
            run.Output.TrimEnd().Split('\n'));
        Assert.Equal(3, run.Error.Split("[team-user-applied]").Length - 1);
        Assert.Equal(3, run.Error.Split("[team-user-removed]").Length - 1);
    }

    [Fact]
    public async Task A_user_that_the_form_Job_adds_meanwhile_stays()
    {
        using var pod = new TeamPod(s_orders);

        var run = await pod.RunAsync("""
            call() { shift && redis-cli -s socket -e "$@" && { [ "$*" != 'ACL LIST' ] || redis-cli -s socket ACL SETUSER shop >/dev/null; }; }
            sync; users
            """);

        Assert.Equal("billing default orders.central shop\n", run.Output);
    }

    [Fact]
    public async Task The_form_Job_keeps_the_teams_users_and_removes_others()
    {
        using var pod = new TeamPod(s_orders);
        pod.Write("teams/orders/user-1", Declaration("orders.worker", "~orders:* +get"));

        var run = await pod.RunAsync("""
            call - ACL SETUSER ordersheet.a >/dev/null
            apply_acl - 'user shop on' default orders orders. && users
            """);

        Assert.Equal("default orders.central orders.worker shop\n", run.Output);
    }

    [Theory]
    [InlineData("readwrite", "read")]
    [InlineData("readwrite", "bullmq")]
    [InlineData("readwrite", "queue -lpos")]
    [InlineData("readwrite +scan", "+@hash +scan +xinfo -flushdb")]
    [InlineData("rq", "rq")]
    [InlineData("+@all", "+@all -@geo")]
    public async Task A_user_that_the_component_accepts_is_like_a_central_one(string limit, string commands)
    {
        var team = s_orders with { Commands = [.. limit.Split(' ')] };
        var user = new UserSettings { Keys = ["orders:a:*", "%R~prices:*"], Channels = ["orders:*"], Commands = [.. commands.Split(' ')] };
        var limits = new TeamLimits("orders", team);
        Assert.Empty(limits.Validate("orders", user));
        using var pod = new TeamPod(team);
        pod.Write("teams/orders/user-1", Declaration("orders", string.Join(' ', limits.WordsOf(user))));

        var run = await pod.RunAsync("sync; grep '^user orders ' users.acl | cut -d ' ' -f 6-");

        var central = new AclRules(user with { Commands = user.Commands.Items.Remove("-flushdb") }, ["getdel"]);
        Assert.Equal($"{central}\n", run.Output);
        Assert.Contains($"pod: entry user-1 of team orders: applied revision {Revision} ", run.Error);
    }
}
