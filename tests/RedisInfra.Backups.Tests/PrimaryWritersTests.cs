using RedisInfra.Verification;

namespace RedisInfra.Backups.Tests;

/// <summary>
/// Which connections a live import waits for. Semicolons separate the samples, and commas their connections. A connection is its ID, its
/// last command and any other fields. A sample begins with "+" if the primary took a write since the one before.
/// </summary>
public sealed class PrimaryWritersTests
{
    [Theory]
    [InlineData("1 set idle=900, 2 get idle=900, 3 exec, 4 publish, 5 info, 6 client|list, 7 NULL", "1 2 3 4")]
    [InlineData("1 blpop flags=b", "1")]
    [InlineData("1 set; 1 ping; 1 info user=operator", "1")]
    [InlineData("1 set, 2 set; 2 set", "2")]
    [InlineData("1 ping, 2 select; 1 ping, 2 select", "")]
    [InlineData("1 ping; + 1 ping, 2 select, 3 set, 4 ping idle=60; 1 ping, 2 select, 4 ping idle=61", "1 2")]
    [InlineData("1 info; + 1 info, 2 subscribe flags=P, 3 ping flags=P, 4 ping flags=t", "")]
    [InlineData("1 exec name=redisinfra, 2 exec name=sentinel-0123abcd-cmd, 3 set flags=M", "")]
    public void A_connection_counts_from_a_sign_of_an_application_until_it_closes(string samples, string expected) =>
        Assert.Equal(expected, Observe(new(database: null), samples));

    [Fact]
    public void Only_the_imported_databases_clients_count() =>
        Assert.Equal("2", Observe(new(database: 3), "1 set db=0, 2 set db=3"));

    private static string Observe(PrimaryWriters writers, string samples)
    {
        static string LineOf(string[] words) => $"id={words[0]} addr=10.0.0.1:{words[0]} cmd={words[1]} {string.Join(' ', words[2..])}";

        var changes = 1;
        List<ConnectedClient> connected = [];
        foreach (var sample in samples.Split("; "))
        {
            changes += sample.StartsWith('+') ? 1 : 0;
            var lines = sample.TrimStart('+', ' ').Split(", ").Select(client => LineOf(client.Split(' '))).ToList();
            var info = $"rdb_changes_since_last_save:{changes}";
            connected = writers.Observe(InfoReply.Parse(info), "txt:" + string.Join('\n', lines), TimeSpan.FromSeconds(1));
        }

        return string.Join(' ', connected.Select(client => client.Id));
    }
}
