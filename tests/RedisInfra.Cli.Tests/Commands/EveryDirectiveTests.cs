using System.Text.RegularExpressions;
using RedisInfra.Components.Tests;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary><c>init --from</c> keeps or names every directive of the default server.</summary>
[Runs(Tier.Ci, Needs.Redis)]
public sealed class EveryDirectiveTests : SourceServers
{
    /// <summary>Other values for the directives that take neither yes and no, nor the next number.</summary>
    private const string OtherValues = $"""
        acl-pubsub-default allchannels; aclfile users.acl; appenddirname aof; appendfilename old.aof; appendfsync always
        aof-rewrite-cpulist 0; aof_rewrite_cpulist 0; bgsave-cpulist 0; bgsave_cpulist 0; bio-cpulist 0; bio_cpulist 0
        server-cpulist 0-63; server_cpulist 0-63; active-defrag-threshold-upper 90; array-slice-size 8192
        bind-source-addr 127.0.0.1; client-output-buffer-limit pubsub 1mb 1mb 1; cluster-announce-hostname localhost
        cluster-announce-human-nodename old; cluster-announce-ip 127.0.0.1; cluster-config-file old.nodes
        cluster-preferred-endpoint-type hostname; dbfilename old.rdb; ignore-warnings ARM64-COW-BUG
        latency-tracking-info-percentiles 90; locale-collate C; loglevel verbose; masterauth {Password}; masteruser old
        maxclients 900; maxmemory 100mb; maxmemory-clients 10%; maxmemory-policy allkeys-lru; notify-keyspace-events Ex
        oom-score-adj-values 1 201 801; pidfile old.pid; proc-title-template old; propagation-error-behavior panic
        repl-diskless-load swapdb; replica-announce-ip 127.0.0.1; save 10 10; shutdown-on-sigint nosave
        shutdown-on-sigterm nosave; supervised auto; syslog-facility local1; syslog-ident old; tls-auth-clients-user CN
        tls-ca-cert-dir .; tls-ca-cert-file old-ca.crt; tls-cert-file old.crt; tls-ciphers HIGH
        tls-ciphersuites TLS_AES_256_GCM_SHA384; tls-client-cert-file old.crt; tls-client-key-file old.key
        tls-client-key-file-pass {Password}; tls-dh-params-file old.dh; tls-key-file old.key; tls-key-file-pass {Password}
        tls-protocols TLSv1.3; unixsocket old.sock; unixsocketperm 700
        """;

    /// <summary>Every server of these tests has changed these.</summary>
    private static readonly string[] s_alwaysChanged = ["bind", "dir", "logfile", "port", "requirepass"];

    /// <summary>These do not work together with the others, which make a cluster node with TLS.</summary>
    private static readonly string[] s_apart = ["daemonize", "databases", "replicaof", "tls-dh-params-file"];

    [Fact]
    public async Task A_changed_directive_is_kept_or_listed()
    {
        using var authority = new TestAuthority(Rig.PathOf(""));
        authority.Issue("old", days: 1, "127.0.0.1");
        Rig["users.acl"] = $"user default on >{Password} ~* &* +@all";
        var stock = await ReadDirectivesAsync(await StartAsync(""));

        foreach (var names in stock.Keys.Except(s_alwaysChanged).GroupBy(name => s_apart.Contains(name)))
        {
            var port = await StartAsync(string.Join('\n', names.Select(name => $"{name} {OtherValueOf(name, stock[name])}")));
            try
            {
                var changed = await ReadDirectivesAsync(port);
                Assert.All(names, name => Assert.NotEqual(stock[name], changed[name]));

                var node = (await InitAsync(port, stack: $"port{port}")).Plan.DataNodes.First();

                bool IsKept(string name) => node.Directives.Any(planned => planned.Name == name && planned.Value == changed[name]);
                Assert.All(names.Concat(s_alwaysChanged), name => Assert.True(IsKept(name) || IsListed(name)));
            }
            finally
            {
                await AskAsync(port, "SHUTDOWN", "NOSAVE"); // a daemon is no child of the test
            }
        }
    }

    private static string OtherValueOf(string name, string value)
    {
        var directives = OtherValues.Split([';', '\n'], StringSplitOptions.TrimEntries).Select(line => line.Split(' ', 2));
        return directives.FirstOrDefault(words => words[0] == name)?[1] ?? (name, value) switch
        {
            ("cluster-port" or "tls-port", _) => $"{FindFreePort()}",
            ("replicaof", _) => $"127.0.0.1 {FindFreePort()}",
            (_, "yes") => "no",
            (_, "no") => "yes",
            _ when long.TryParse(value, provider: null, out var number) => $"{number + 1}",
            _ => throw new InvalidOperationException($"add another value for `{name} {value}`"),
        };
    }

    private static async Task<Dictionary<string, string>> ReadDirectivesAsync(int port) =>
        (await AskAsync(port, "CONFIG", "GET", "*")).Split('\n').Chunk(2)
            .Where(pair => pair.Length == 2 && DirectiveCatalog.CurrentName(pair[0]) == pair[0])
            .ToDictionary(pair => pair[0], pair => pair[1]);

    // As a directive with its value, as a setting's path, or in a list of names.
    private bool IsListed(string name) => Regex.IsMatch(
        Rig.Error, $@"`{name} |(redis|extraDirectives)\.{name}: |directives: (\S+, )*{name}[, ]", RegexOptions.ExplicitCapture, TimeSpan.FromMinutes(1));
}
