using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A node with incomplete configuration files never starts with Redis's defaults.</summary>
public sealed class IncompleteConfigurationTests
{
    private const string FirstLine = "# Written by RedisInfra. Incomplete without its end line.\n";

    [Theory, Runs(Needs.Redis)]
    [InlineData("conf/redis.conf")]
    [InlineData("conf/sentinel.conf")]
    [InlineData("conf/node.env")]
    [InlineData("secrets/users.acl")]
    public async Task A_node_refuses_to_start_with_an_empty_or_truncated_file(string file)
    {
        using var lab = Lab.Small("sentinel");
        var node = file is "conf/sentinel.conf" ? lab.Sentinels[0] : lab.First;
        var text = await File.ReadAllTextAsync(Path.Combine(node.Home, file));
        var withoutLastLine = file is "secrets/users.acl" ? text[..(text.IndexOf('\n', StringComparison.Ordinal) + 1)] : FirstLine + text;
        foreach (var damaged in (string[])["", text[..^5], withoutLastLine, new string('\0', text.Length)])
        {
            HomeWriter.Write(node, file, damaged);
            var (exitCode, output) = await NodeScript.Run(node.Home, ["start"], seconds: 60);
            Assert.Equal(1, exitCode);
            MessageAssert.Contains($"{file} ... [config-incomplete]", output);
        }
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_truncated_config_copy_is_restored_and_one_from_CONFIG_REWRITE_is_kept()
    {
        using var lab = Lab.Manual(nodes: 2);
        var replica = lab.Nodes[1];
        HomeWriter.Write(replica, "conf/redis.conf", $"{FirstLine}{await File.ReadAllTextAsync(Path.Combine(replica.Home, "conf/redis.conf"))}# end\n");
        await lab.Up();
        Assert.Equal("OK", replica.Ask("CONFIG", "REWRITE"));
        await Restart(lab, replica);
        Assert.False(replica.HasLogged("[config-copy-damaged]"), lab.Logs());

        var copy = await File.ReadAllTextAsync(Path.Combine(replica.DataDirectory, "redis.conf"));
        HomeWriter.Write(replica, "data/redis.conf", copy[..copy.IndexOf("replicaof ", StringComparison.Ordinal)]);
        await Restart(lab, replica);
        Assert.True(replica.HasLogged("[config-copy-damaged]"), lab.Logs());
    }

    private static Task Restart(Lab lab, Node replica)
    {
        replica.Kill();
        replica.Start();
        return Eventually.Equal(lab.First.Address, () => replica.PrimaryAddress, story: lab.Logs);
    }
}
