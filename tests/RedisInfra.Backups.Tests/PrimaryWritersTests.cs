using RedisInfra.Verification;

namespace RedisInfra.Backups.Tests;

/// <summary>
/// Which connections a live import waits for. Semicolons separate the samples, and commas their connections. A connection is its ID, its
/// last command and any other fields. A sample begins with "+" if the primary took a write since the one before, and with "+-" if an
/// unlisted connection has closed too.
/// </summary>
public sealed class PrimaryWritersTests
{
    [Theory]
    [InlineData("1 set idle=900, 2 get, 3 exec, 4 info", "1 3")]
    [InlineData("1 blpop flags=b", "1")]
    [InlineData("1 set; 1 ping; 1 info user=operator", "1")]
    [InlineData("1 set, 2 set; 2 set", "2")]
    [InlineData("1 get; + 1 get, 2 get idle=60, 3 ping, 4 info", "1")]
    [InlineData("1 get; 1 get", "")]
    [InlineData("1 ping; + 1 ping, 2 info, 3 ping flags=P, 4 ping flags=t", "1")]
    [InlineData("1 ping; +- 1 ping", "")]
    [InlineData("1 exec name=redisinfra, 2 exec name=sentinel-0123abcd-cmd, 3 set flags=M", "")]
    public void A_connection_counts_from_a_possible_write_until_it_closes(string samples, string expected) =>
        Assert.Equal(expected, Observe(new(["set", "blpop"], database: null), samples));

    [Fact]
    public void Only_the_imported_databases_clients_count() =>
        Assert.Equal("2", Observe(new(["set"], database: 3), "1 set db=0, 2 set db=3"));

    [Fact]
    public void Any_use_of_keys_counts_if_the_source_does_not_list_its_write_commands() =>
        Assert.Equal("1", Observe(new([], database: null), "1 get, 2 client|list, 3 NULL"));

    private static string Observe(PrimaryWriters writers, string samples)
    {
        static string LineOf(string[] words) => $"id={words[0]} addr=10.0.0.1:{words[0]} cmd={words[1]} {string.Join(' ', words[2..])}";

        var (changes, closed) = (1, 0);
        List<ConnectedClient> connected = [];
        foreach (var sample in samples.Split("; "))
        {
            changes += sample.StartsWith('+') ? 1 : 0;
            closed += sample.StartsWith("+-", StringComparison.Ordinal) ? 1 : 0;
            var lines = sample.TrimStart('+', '-', ' ').Split(", ").Select(client => LineOf(client.Split(' '))).ToList();
            var info = $"rdb_changes_since_last_save:{changes}\nconnected_clients:{lines.Count}\ntotal_connections_received:{lines.Count + closed}";
            connected = writers.Observe(InfoReply.Parse(info), "txt:" + string.Join('\n', lines), TimeSpan.FromSeconds(1));
        }

        return string.Join(' ', connected.Select(client => client.Id));
    }
}
