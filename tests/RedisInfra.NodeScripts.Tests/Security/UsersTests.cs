using System.Collections.Immutable;
using RedisInfra.NodeScripts.Tests.Support;
using RedisInfra.Topology;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Adding, changing and removing ACL users on running servers.</summary>
public sealed class UsersTests
{
    private static readonly string[] s_stay = ["stays", "default", "operator", "replication"];
    private static readonly string[] s_go = ["gone", "replaced"];

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("apply")]
    [InlineData("secrets")]
    public async Task Users_are_added_changed_and_removed_without_disconnecting_other_users(string verb)
    {
        using var lab = Lab.Sentinel(nodes: 2);
        Write(lab, Users("shop", "shop:*", "stays", "stays:*", "gone", "gone:*", "replaced", "replaced:*"));
        await lab.Up();
        var before = lab.AllNodes.Select(node => node.Info("process_id")).Append(lab.Primary().Info("sync_partial_ok")).ToList();
        using var shop = lab.Primary().Connect("shop");
        Assert.Equal("0", shop.Send("EXISTS", "shop:1"));
        var stay = lab.AllNodes.SelectMany(node => s_stay.Select(node.Connect)).ToList();
        var go = lab.AllNodes.SelectMany(node => s_go.Select(node.Connect)).ToList();

        Write(lab, Users("shop", "store:*", "stays", "stays:*", "comes", "comes:*", "replaced", "replaced:*"), rotatedUser: "replaced");
        foreach (var node in lab.AllNodes)
            await Succeeds(node, verb is "apply" ? [verb, ConfOf(lab, node)] : [verb]);

        Assert.All(stay, connection => Assert.Equal("PONG", connection.Send("PING")));
        Assert.All(go, connection => Assert.ThrowsAny<IOException>(() => connection.Send("PING")));
        Assert.StartsWith("-NOPERM", shop.Send("EXISTS", "shop:1"), StringComparison.Ordinal);
        Assert.Equal("0", shop.Send("EXISTS", "store:1"));
        Assert.All(lab.AllNodes, node =>
        {
            using var comes = node.Connect("comes");
            Assert.Equal("PONG", comes.Send("PING"));
            Assert.StartsWith("-WRONGPASS", comes.Send("AUTH", "gone", "gone-password"), StringComparison.Ordinal);
            Assert.StartsWith("-WRONGPASS", comes.Send("AUTH", "replaced", "replaced-password"), StringComparison.Ordinal);
            Assert.Equal("OK", comes.Send("AUTH", "replaced", "replaced-rotated"));
        });
        Assert.Equal(before, lab.AllNodes.Select(node => node.Info("process_id")).Append(lab.Primary().Info("sync_partial_ok")));

        lab.Nodes[1].Kill();
        lab.Nodes[1].Start();
        await lab.Form();
        Assert.Equal("PONG", lab.Nodes[1].Connect("comes").Send("PING"));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_rejected_ACL_user_is_reported_on_every_apply_and_the_server_keeps_running()
    {
        using var lab = Lab.Standalone();
        Write(lab, Users());
        await lab.Up();
        var process = lab.First.Info("process_id");
        var acl = Path.Combine(lab.First.Home, "secrets/users.acl");
        var sound = await File.ReadAllTextAsync(acl);
        for (var i = 0; i < 2; i++)
        {
            await File.WriteAllTextAsync(acl, sound + $"user shop reset on #{new string('0', 64)} ~shop:* +nosuch\n");
            var (exitCode, output) = await lab.First.Run("apply", ConfOf(lab, lab.First));
            Assert.Equal(1, exitCode);
            MessageAssert.Contains("ERR Error in ACL SETUSER modifier '+nosuch' ... [acl-rejected]", output);
        }
        await File.WriteAllTextAsync(acl, sound);
        await Succeeds(lab.First, ["apply", ConfOf(lab, lab.First)]);
        Assert.Equal(process, lab.First.Info("process_id"));
    }

    private static void Write(Lab lab, AuthSettings auth, string? rotatedUser = null)
    {
        foreach (var node in lab.AllNodes)
            AclTestHelper.Write(lab, node, auth, rotatedUser);
    }

    private static AuthSettings Users(params string[] namesAndKeys) => new()
    {
        Users = namesAndKeys.Chunk(2).ToImmutableSortedDictionary(u => u[0], u => new UserSettings { Keys = [u[1]] }, StringComparer.Ordinal),
    };

    private static string ConfOf(Lab lab, Node node) =>
        Path.Combine(node.Home, "conf", lab.Sentinels.Contains(node) ? "sentinel.conf" : "redis.conf");

    private static async Task Succeeds(Node node, string[] verb)
    {
        var (exitCode, output) = await node.Run(verb);
        Assert.True(exitCode == 0, output);
    }
}
