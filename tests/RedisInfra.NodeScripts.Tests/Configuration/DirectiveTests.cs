using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;
using RedisInfra.Topology;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Checks the directive catalog against a real server.</summary>
public sealed class DirectiveTests
{
    // Debian's build rejects this directive, because it uses another allocator.
    private const string NeedsBundledAllocator = "activedefrag";

    [Fact, Runs(Needs.Redis)]
    public async Task The_catalog_allows_or_explains_every_directive_of_the_server()
    {
        using var lab = await Lab.Standalone().Up();
        var names = lab.First.Ask("CONFIG", "GET", "*")!.Split('\n').Where((_, i) => i % 2 == 0).Except(["aof-disable-auto-gc"]).ToList(); // hidden: for Redis' own tests
        Assert.True(names.Count > 150);
        Assert.Empty(DirectiveCatalog.Free.Select(d => d.Name).Except(names));
        if (IsOldestSupportedVersion(lab))
            Assert.Empty(names.Except(DirectiveCatalog.All.Keys));
        Assert.All(DirectiveCatalog.All.Values, directive => Assert.NotEmpty(directive.Text));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_running_server_accepts_live_directives_and_prints_them_as_planned()
    {
        using var lab = await Lab.Standalone().Up();
        var least = IsOldestSupportedVersion(lab); // later versions can change more directives live
        foreach (var directive in DirectiveCatalog.Free.Where(d => d.Name != NeedsBundledAllocator && (d.IsLive || least)))
        {
            var value = directive.Form!.Write(directive.Example!.Value.Text);
            Assert.NotNull(value);
            var answer = lab.First.Ask("CONFIG", "SET", directive.Name, value);
            Assert.True(answer is "OK" == directive.IsLive, $"{directive.Name} {value}: {answer}");
            if (directive.IsLive)
                Assert.Equal($"{directive.Name}\n{value}".TrimEnd('\n'), lab.First.Ask("CONFIG", "GET", directive.Name));
        }
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_server_accepts_every_keyword_and_limit_that_a_stack_file_allows()
    {
        using var lab = await Lab.Standalone().Up();
        var configuration = Path.Combine(lab.First.Home, "conf", "redis.conf");
        await File.AppendAllTextAsync(configuration, Directive.Render(
            from directive in DirectiveCatalog.Free
            where directive.Name != NeedsBundledAllocator
            let limits = directive.Form!.Range is var (least, most) ? new[] { most, least } : []
            from value in directive.Form!.Words.Concat(limits.Select(limit => limit.ToString(CultureInfo.InvariantCulture)))
            select new Directive(directive.Name, value)));
        Assert.Equal((0, ""), await lab.First.Run("readable", configuration));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task Keyspace_event_flags_are_normalized_as_the_server_does_and_refused_if_it_would_drop_one()
    {
        using var lab = await Lab.Standalone().Up();
        var form = DirectiveCatalog.All["notify-keyspace-events"].Form!;
        foreach (var bits in Enumerable.Range(1, 400).Select(i => i * 2654435761 >> 8))
        {
            var letters = string.Concat("dtexzhsl$gAmnE".Where((_, bit) => (bits >> bit & 1) == 1)) + "K";
            Assert.Equal("OK", lab.First.Ask("CONFIG", "SET", "notify-keyspace-events", letters));
            var printed = lab.First.Ask("CONFIG", "GET", "notify-keyspace-events")!.Split('\n')[1];
            var forgotten = letters.Contains('n', StringComparison.Ordinal) && !printed.Contains('n', StringComparison.Ordinal);
            Assert.Equal(forgotten ? null : printed, form.Write(letters));
        }
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_configuration_that_the_server_rejects_is_reported_before_a_restart()
    {
        using var lab = await Lab.Standalone().Up();
        var configuration = Path.Combine(lab.First.Home, "conf", "redis.conf");
        var written = DirectiveCatalog.Free.Where(d => d.Name != NeedsBundledAllocator).Select(d => new Directive(d.Name, d.Form!.Write(d.Example!.Value.Text)!).ToString());
        await File.AppendAllLinesAsync(configuration, written);
        Assert.Equal((0, ""), await lab.First.Run("readable", configuration, lab.First.DataDirectory));

        var sound = await File.ReadAllTextAsync(configuration);
        string[] wrong = ["hz often", "not-yet-known yes"];
        foreach (var line in wrong)
        {
            await File.WriteAllTextAsync(configuration, $"{sound}{line}\n");
            var (exitCode, output) = await lab.First.Run("readable", configuration);
            Assert.Equal(1, exitCode);
            MessageAssert.Contains($"'{line}' ... [config-rejected]", output);
        }
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task Only_a_server_that_has_a_protected_bus_is_told_to_allow_a_plain_one(string shell) => Assert.Equal(
        "newer: cluster-bus-port-protected-mode no\nolder:",
        await Functions.Run(shell, """
            # The real server answers for another flag that it has, and for one that it lacks.
            newer() { shift; redis-server --protected-mode "$@"; }
            older() { shift; redis-server --not-yet-known "$@"; }
            for SERVER in newer older; do echo "$SERVER: $(allow_plain_bus)"; done
            """));

    private static bool IsOldestSupportedVersion(Lab lab) => lab.First.Ask("INFO", "server")!.Contains("redis_version:7.0.", StringComparison.Ordinal);
}
