using System.Collections.Immutable;
using System.Text;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>Which commands and connections fail on which shape of deployment. A real server supplies the table of commands.</summary>
[Collection("deployments")]
[Runs(Needs.Redis)]
public sealed class ClientRuleTests(TestDeployments deployments)
{
    private const string Address = "10.0.0.1:5000";
    private const string Detecting = $"addr={Address} lib-name=SE.Redis";

    /// <param name="commands">Separated by semicolons. A prefix names a script or a second client as the sender.</param>
    [Theory]
    [InlineData("cluster", "DEL a b", "CrossSlot DEL")]
    [InlineData("cluster", "del {t}a {t}b; MSET {t}a x {t}b y; PUBLISH a b; SET a b", "")]
    [InlineData("cluster", "MULTI; SET a 1; other: GET a; SET b 1; EXEC", "CrossSlot MULTI")]
    [InlineData("cluster", "MULTI; other: PING; SET a 1; EXEC; SET b 1; MULTI; DISCARD; GET a; GET b", "")]
    [InlineData("cluster", "EVALSHA sha 2 bull:q:wait bull:q:meta", "CrossSlot EVALSHA (BullMQ)")]
    [InlineData("cluster", "EVAL code 1 {t}a b; lua: GET {t}c; lua: TIME", "")]
    [InlineData("cluster", "EVAL code 1 a; lua: GET b", "CrossSlot EVAL")]
    [InlineData("cluster", "FCALL f 0; lua: GET b", "CrossSlot FCALL without declared keys")]
    [InlineData("cluster", "lua: GET a; lua: GET b", "")]
    [InlineData("cluster", @"BRPOP q q\x06\x163 1", "CrossSlot BRPOP (Celery)")]
    [InlineData("cluster", "XREADGROUP GROUP streams c STREAMS a > ; BLMPOP 0 1 a LEFT; ZUNIONSTORE a 1 a WEIGHTS 2", "")]
    [InlineData("cluster", "XREAD COUNT 1 STREAMS a b 0 0; ZUNIONSTORE a 1 b; SORT a STORE b", "CrossSlot SORT, CrossSlot XREAD, CrossSlot ZUNIONSTORE")]
    [InlineData("cluster", "EVAL code many a b; ZUNIONSTORE a -1; ZDIFF 9 a; XREADGROUP", "")]
    [InlineData("cluster", "MOVE a 1; COPY a a DB 0; SWAPDB 0 1", "Select MOVE, Select SWAPDB")]
    [InlineData("OSSCluster", "MGET a b", "CrossSlot MGET")]
    [InlineData("EnterpriseCluster", "DEL a b; EXISTS a b; MGET a b; MSET a 1 b 2; TOUCH a b; UNLINK a b", "")]
    [InlineData("EnterpriseCluster", "RENAME a b; MULTI; DEL a b; EXEC", "CrossSlot MULTI, CrossSlot RENAME")]
    [InlineData("NoCluster", "RENAME a b; MULTI; DEL a b; EXEC; EVAL code 0; lua: GET a", "")]
    [InlineData("NoCluster", "COPY a b DB 1", "Select COPY")]
    public async Task Sampled_commands_are_judged_by_the_deployments_shape(string shape, string commands, string expected)
    {
        var observation = await ObserveAsync(shape, Detecting);
        observation.AddListing("addr=10.0.0.2:1 name=redisinfra");

        observation.Traffic.Add(commands.Split(';', StringSplitOptions.TrimEntries).Select(Monitor));

        Assert.Equal(expected, Describe(observation.Judge(wasSampled: true)));
    }

    [Theory]
    [InlineData("cluster", "lib-name=ioredis cmd=get", "Moved not in cluster mode")]
    [InlineData("cluster", "lib-name=go-redis(,go1.26) cmd=get", "Moved not in cluster mode")]
    [InlineData("cluster", "cmd=get", "maybe Moved unless its library detects a cluster")]
    [InlineData("cluster", "lib-name=ioredis cmd=subscribe", "")]
    [InlineData("cluster", "name=web(SE.Redis-v2.8) cmd=get", "")]
    [InlineData("cluster", "lib-name=SE.Redis flags=b cmd=brpop", "maybe CrossSlot BRPOP")]
    [InlineData("cluster", "flags=S db=3 cmd=replconf", "")]
    [InlineData("cluster", "name=redisinfra-import db=3 cmd=dump", "")]
    [InlineData("EnterpriseCluster", "lib-name=ioredis cmd=get", "")]
    [InlineData("NoCluster", "lib-name=ioredis db=3 flags=b cmd=brpop", "Select database 3")]
    public async Task Listed_connections_are_judged_by_their_library_and_database(string shape, string fields, string expected) =>
        Assert.Equal(expected, Describe((await ObserveAsync(shape, $"addr={Address} {fields}")).Judge(wasSampled: true)));

    [Fact]
    public async Task Without_a_sample_a_last_command_with_several_keys_is_suspected() =>
        Assert.Equal("maybe CrossSlot MGET", Describe((await ObserveAsync("cluster", $"{Detecting} cmd=mget")).Judge(wasSampled: false)));

    [Fact]
    public async Task With_a_database_in_the_URL_only_its_clients_count()
    {
        var observation = await ObserveAsync("cluster", $"{Detecting} db=3\naddr=10.0.0.2:1 db=0 lib-name=ioredis cmd=get", onlyDatabase: 3);

        observation.Traffic.Add([Monitor("other: DEL a b")]);

        Assert.Equal("maybe Select database 3", Describe(observation.Judge(wasSampled: true)));
    }

    [Theory]
    [InlineData("cluster", "CrossSlot", "DEL", "kind: sentinel", "NoCluster")]
    [InlineData("cache", "Moved", "", "kind: replication", "NoCluster")]
    [InlineData("OSSCluster", "CrossSlot", "DEL", "NoCluster ... EnterpriseCluster", "database")]
    [InlineData("OSSCluster", "CrossSlot", "MULTI", "NoCluster", "EnterpriseCluster")]
    [InlineData("NoCluster", "Select", "database 1", "database 0", "NoCluster")]
    public async Task The_advice_names_only_a_setting_that_helps(string shape, string problem, string detail, string named, string unnamed)
    {
        var advice = (await LimitsOfAsync(shape)).AdviseOn([new(Enum.Parse<ClientProblem>(problem), Address, detail)]);

        MessageAssert.Contains(named, advice);
        Assert.DoesNotContain(unnamed, advice, StringComparison.Ordinal);
    }

    [Fact]
    public void A_line_of_MONITOR_is_unescaped()
    {
        var line = MonitoredCommand.Parse("""+1.5 [12 [::1]:5000] "set" "a] \"b\\" "" "\x00\xff\r\n" """u8)!;

        Assert.Equal((12, "[::1]:5000", "SET"), (line.Database, line.Address, line.Command.Name));
        Assert.Equal(["a] \"b\\"u8.ToArray(), [], [0, 255, 13, 10]], line.Command.Words[1..]);
    }

    [Theory]
    [InlineData("+OK")]
    [InlineData("+1.5 [x lua] \"GET\"")]
    [InlineData("+1.5 [0 lua] \"GET\" \"a")]
    [InlineData("+1.5 [0 lua] \"GET\" \"a\\")]
    public void Another_line_is_no_command(string line) => Assert.Null(MonitoredCommand.Parse(Encoding.UTF8.GetBytes(line)));

    private static MonitoredCommand Monitor(string command)
    {
        var (sender, words) = command.Split(": ") switch
        {
            ["lua", var rest] => ("lua", rest),
            ["other", var rest] => ("10.0.0.2:1", rest),
            _ => (Address, command),
        };
        return MonitoredCommand.Parse(Encoding.UTF8.GetBytes($"+1.5 [0 {sender}] {string.Join(' ', words.Split(' ').Select(word => $"\"{word}\""))}"))!;
    }

    private static string Describe(List<ClientFinding> findings) =>
        string.Join(", ", findings.Select(finding => $"{(finding.IsProved ? "" : "maybe ")}{finding.Problem} {finding.Detail}").Order(StringComparer.Ordinal));

    private async Task<TargetLimits> LimitsOfAsync(string shape)
    {
        RunningService? service = shape switch
        {
            "cluster" => null,
            "cache" => new(),
            _ => new() { Expected = ImmutableSortedDictionary<string, string>.Empty.Add("database.clusteringPolicy", shape) },
        };
        var shards = shape is "EnterpriseCluster" or "NoCluster" ? 0 : 3;
        return new(await deployments.StandaloneAsync() with { Service = service }, Databases: 1, shards);
    }

    private async Task<ClientObservation> ObserveAsync(string shape, string listing, int? onlyDatabase = null)
    {
        await using var data = await Data.OfAsync(await deployments.StandaloneAsync());
        var table = await CommandTable.ReadAsync(data.Database.Multiplexer.GetServers()[0]);
        var observation = new ClientObservation(await LimitsOfAsync(shape), table, onlyDatabase);
        observation.AddListing(listing);
        return observation;
    }
}
