namespace RedisInfra.Cli.Tests.Commands;

/// <summary>Every part of the source in <c>--from</c> is applied or refused, and its password is never printed.</summary>
public sealed class ImportUrlTests
{
    [Theory]
    [InlineData("redis://old", null)]
    [InlineData("redis://old:6380/", null)]
    [InlineData("redis://old/0", 0)]
    [InlineData("redis://old/3/", 3)]
    [InlineData("redis://old?db=3", 3)]
    [InlineData("redis://old/3?db=3", 3)]
    public void The_database_is_read_from_the_path_or_the_query(string url, int? database) => Assert.Equal(database, ImportUrl.Parse(url, "/")!.Database);

    [Fact]
    public void The_user_is_decoded()
    {
        var source = ImportUrl.Parse("valkeys://shop%40example.org@old:6380", "/")!;

        Assert.Equal(("shop@example.org", true, "old:6380"), (source.User, source.Tls, source.Address.ToString()));
    }

    [Theory]
    [InlineData("old:6380", "old:6380 plain")]
    [InlineData("[::1]:6380", "[::1]:6380 plain")]
    [InlineData(" 'redis://old/2' ", "old:6379 plain 2")]
    [InlineData("REDIS_URL=\"rediss://shop:a%2Fb@old:6380\"", "old:6380 tls shop a/b")]
    [InlineData("redis://:a/b+c#d@e=@old", "old:6379 plain a/b+c#d@e=")]
    [InlineData("redis://old?password=a@b&db=3", "old:6379 plain a@b 3")]
    [InlineData("shop:pw@old:6379/1", "old:6379 plain shop pw 1")]
    [InlineData("x.redis.cache.windows.net:6380,password=a+b/c=,ssl=True,abortConnect=False", "x.redis.cache.windows.net:6380 tls a+b/c=")]
    [InlineData("x.redis.cache.windows.net:6380", "x.redis.cache.windows.net:6380 tls")]
    [InlineData("x.westus.redis.azure.net:10000", "x.westus.redis.azure.net:10000 tls")]
    [InlineData("a:7001, b:7002", "a:7001 plain")]
    [InlineData("old, user=shop, password=pw, defaultDatabase=2", "old:6379 plain shop pw 2")]
    [InlineData("s1,s2,serviceName=main,password=pw", "s1:26379 plain pw main pw")]
    [InlineData("redis://", "127.0.0.1:6379 plain")]
    [InlineData("REDISS://:pw@:6380/2", "127.0.0.1:6380 tls pw 2")]
    [InlineData("redis://redis-cli", "redis-cli:6379 plain")]
    [InlineData("unix://shop:pw@/run/redis?db=2", "/run/redis plain shop pw 2")]
    [InlineData("unix:/run/redis.sock", "/run/redis.sock plain")]
    [InlineData("/run/redis.sock", "/run/redis.sock plain")]
    [InlineData("redis-cli", "127.0.0.1:6379 plain")]
    [InlineData("$ redis-cli -c -h old -p 6380 \\\n --tls --user shop -a 'a b,c=d' -n 2 PING", "old:6380 tls shop a b,c=d 2")]
    [InlineData("REDISCLI_AUTH='p w' /usr/bin/valkey-cli --tls -u redis://old --sni old", "old:6379 tls p w")]
    [InlineData("redis-cli -s /run/redis.sock", "/run/redis.sock plain")]
    public void A_source_is_accepted_as_people_paste_it(string text, string expected)
    {
        var source = ImportUrl.Parse(text, "/srv")!;

        object?[] parts = [source, source.Tls ? "tls" : "plain", source.User, source.Password, source.Database, source.PrimaryName, source.SentinelPassword];
        Assert.Equal(expected, string.Join(' ', parts.OfType<object>()));
    }

    [Theory]
    [InlineData("import --deployment r --from old:6379,password=hunter2")]
    [InlineData("import --deployment r --from old:6379,password=hunter2 --password-file file")]
    [InlineData("import --deployment r --from old:6379;password=hunter2", 1)]
    [InlineData("import --deployment r --from hunter2", 1)]
    [InlineData("import --deployment r --from old:6379, password=hunter2")]
    [InlineData("import --deployment r --from old:6379 hunter2")]
    [InlineData("import --deployment r --from old:6379 -ahunter2")]
    [InlineData("import --deployment r --from old:6379 --pass=hunter2")]
    [InlineData("import --deployment r --from old:6379 --password-file hunter2")]
    [InlineData("import --deployment r --from old:6379 --follow=redis://:hunter2@old")]
    [InlineData("import --deployment r --form=redis://:hunter2@old")]
    [InlineData("import --deployment r --from old:6379 --cwd redis://:hunter2@old")]
    [InlineData("compare --deployment r --from hunter2")]
    [InlineData("init --platform redis://shop:hunter2@old")]
    [InlineData("status --nosuch=hunter2")]
    [InlineData("old:6379,password=hunter2,ssl=true")]
    public async Task No_message_repeats_a_password(string arguments, int exitCode = 2)
    {
        using var rig = new ProjectRig();

        Assert.Equal(exitCode, await rig.RunAsync(arguments.Split(' ')));

        Assert.DoesNotContain("hunter2", rig.Out + rig.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("dump.rdb")]
    [InlineData(@"C:\backups\dump.rdb")]
    public void A_path_is_not_a_URL(string path) => Assert.Null(ImportUrl.Parse(path, "/"));

    [Theory]
    [InlineData("redis://old?password=x&hunter2", "invalid-url")]
    [InlineData("redis://user:hunter2", "invalid-url")]
    [InlineData("old:6379,pasword=hunter2", "invalid-url")]
    [InlineData("old:6379,password=x,hunter2=y", "invalid-url")]
    [InlineData("old:6379,ssl=hunter2", "invalid-url")]
    [InlineData("password=hunter2", "invalid-url")]
    [InlineData("old:6379;password=hunter2,ssl=true", "invalid-url")]
    [InlineData("127.0.0.1:6380,ssl=true,sslHost=old", "invalid-url")]
    [InlineData("redis://old?ssl=true", "invalid-url")]
    [InlineData("redis://old/3?db=4", "invalid-url")]
    [InlineData("redis://old/cache", "invalid-url")]
    [InlineData("redis://old/0#insecure", "invalid-url")]
    [InlineData("redis://old:0", "invalid-url")]
    [InlineData("redis://old:99999", "invalid-url")]
    [InlineData("redis://a:6379,b:6379", "invalid-url")]
    [InlineData("redis+sentinel://old/mymaster", "invalid-url")]
    [InlineData("redis-cli -a hunter2 --tls --insecure", "invalid-url")]
    [InlineData("redis-cli -ahunter2", "invalid-url")]
    [InlineData("redis-cli -p hunter2", "invalid-url")]
    [InlineData("redis-cli -u hunter2", "invalid-url")]
    [InlineData("redis-cli -a hunter2 -h", "invalid-url")]
    public void Any_other_part_is_refused_without_printing_a_password(string url, string code)
    {
        var error = Assert.Throws<CommandException>(() => ImportUrl.Parse(url, "/"));

        Assert.Equal(code, error.Code);
        Assert.DoesNotContain("hunter2", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("dump.rdb --cut-over", "--cut-over ... [conflicting-options]")]
    [InlineData("redis://localhost --certificate file", "--certificate ... [conflicting-options]")]
    [InlineData("rediss://localhost --key file", "--certificate ... [conflicting-options]")]
    [InlineData("redis://localhost --sentinel-password-file file", "--primary-name ... [conflicting-options]")]
    [InlineData("redis://localhost --large-keys", "--compare ... [conflicting-options]")]
    [InlineData("redis://localhost --compare --large-keys --leave-out functions,large-keys", "--large-keys ... [conflicting-options]")]
    [InlineData("redis://localhost --leave-out module-data --leave-out function", "`functions` ... [unknown-value]")]
    [InlineData("redis://localhost --cut-over-when .", "[cut-over-refused]")]
    public async Task An_option_that_cannot_be_applied_is_refused(string arguments, string message)
    {
        using var rig = new ProjectRig();
        Assert.Equal(2, await rig.RunAsync(["import", "--deployment", "cache", "--from", .. arguments.Split(' ')]));
        MessageAssert.Contains(message, rig.Error);
    }

    [Theory]
    [InlineData(".", 2)]
    [InlineData("old-redis", 1)]
    [InlineData("dump.bak", 1)]
    public async Task A_directory_or_a_missing_file_is_refused_with_the_accepted_forms(string from, int exitCode)
    {
        using var rig = new ProjectRig();
        Assert.Equal(exitCode, await rig.RunAsync("import", "--deployment", "cache", "--from", from));
        MessageAssert.Contains("redis://[USER@]HOST ... [invalid-url]", rig.Error);
    }
}
