using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using RedisInfra.Cli.Tests;

namespace RedisInfra.Topology.Tests;

/// <summary>Runs job and cache libraries with the user settings that the table in docs/how-to/security.md recommends for them.</summary>
[Runs(Needs.Linux)]
public sealed class LibraryTests
{
    private const string PythonPackages = "django=6.0.3 django-redis=6.0.0 celery=5.6.3 rq=2.4.1 huey=2.6.0 redis-py=7.4.0";
    private const string NodeRedis = "redis@5.12.5";

    private static readonly string s_root = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(ThisFile())!, "../../.."));

    public static TheoryData<string> Documented => [.. Rows().Keys];

    /// <summary>The tests below record the commands with ACCEPT=1, so this one needs neither the libraries nor a server.</summary>
    [Theory]
    [MemberData(nameof(Documented))]
    public void The_recommended_settings_are_valid_and_allow_the_recorded_commands(string library)
    {
        var user = Rows()[library];
        Assert.Empty(UserRules.Validate(new() { Users = new AuthSettings().Users.Entries.Add("app", user) }));
        Assert.All(RecordedCommands(library), command => Assert.True(new AclRules(user, []).Allows(command), command));
    }

    [Fact]
    public void The_default_preset_also_allows_the_commands_of_BullMQ() =>
        Assert.All(RecordedCommands("bullmq"), command => Assert.True(new AclRules(new(), []).Allows(command), command));

    [Theory, Runs(Tier.Ci, Needs.Redis, "node")]
    [InlineData("bullmq", "bullmq@6.9.14 ioredis@5.11.1")]
    [ThoroughData("bullmq", "bullmq@5.81.6")]
    [ThoroughData("bull", "bull@4.16.5")]
    [ThoroughData("bee-queue", "bee-queue@2.0.0")]
    [ThoroughData("connect-redis", $"connect-redis@10.0.0 {NodeRedis}")]
    [ThoroughData("keyv", "@keyv/redis@5.1.6")]
    [ThoroughData("socket.io", $"socket.io@4.8.4 @socket.io/redis-adapter@8.3.0 {NodeRedis}")]
    [ThoroughData("rate-limiter-flexible", $"rate-limiter-flexible@11.4.0 {NodeRedis}")]
    public async Task A_Node_library_runs(string library, string packages)
    {
        var modules = await Task.WhenAll(packages.Split(' ').Select(Npm.GetAsync));
        var script = Application(library == "bullmq" ? "bullmq.cjs" : "libraries.cjs");
        Assert.Empty(await RunAsync(library, "env", $"NODE_PATH={string.Join(':', modules)}", "node", script, library));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis, "micromamba")]
    [InlineData("django")]
    [InlineData("django-redis")]
    [InlineData("celery")]
    [InlineData("rq")]
    [InlineData("huey")]
    public async Task A_Python_library_runs(string library)
    {
        Assert.Empty(await RunAsync(library, await Python.GetAsync(PythonPackages.Split(' ')), "-B", Application("libraries.py"), library));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis, "apt-get")]
    public async Task Sidekiq_runs()
    {
        await SucceedsAsync(["sh", Path.Combine(s_root, "build", "prerequisites.sh"), "sidekiq"]);
        Assert.Empty(await RunAsync("sidekiq", "sidekiq", "-r", Application("sidekiq.rb")));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("idistributedcache")]
    [InlineData("signalr")]
    [InlineData("hangfire")]
    public async Task A_NET_library_runs(string library)
    {
        // Outside the repository, whose build settings must not apply.
        var directory = Directory.CreateTempSubdirectory("redisinfra-libraries-");
        try
        {
            var source = Path.Combine(directory.FullName, "libraries.cs");
            File.Copy(Application("libraries.cs"), source);
            await SucceedsAsync(["dotnet", "build", source, "--output", Path.Combine(directory.FullName, "out")]);
            var denials = await RunAsync(library, "dotnet", Path.Combine(directory.FullName, "out", "libraries.dll"), library);

            // StackExchange.Redis probes CONFIG GET when it connects.
            Assert.DoesNotContain(denials, denied => denied != "config|get");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    /// <summary>Runs an application to its end, and returns what the server denied, because libraries hide some errors.</summary>
    private static async Task<string[]> RunAsync(string library, params string[] command)
    {
        using var server = await PresetServer.StartAsync(Rows()[library]);
        var result = await ChildProcess.RunAsync(["timeout", "120", .. command], server.Environment);
        var commands = (await server.CommandsAsync()).Where(AclCatalog.Knows).ToList();
        var denials = await server.DenialsAsync();
        Assert.True(result.ExitCode == 0 && result.Output.Split('\n').Contains("done", StringComparer.Ordinal), $"denied: {string.Join(' ', denials)}\n{result}");

        // The commands vary with timing, so the recording only grows.
        if (Environment.GetEnvironmentVariable("ACCEPT") is "1")
        {
            var all = commands.Union(File.Exists(RecordingOf(library)) ? RecordedCommands(library) : [], StringComparer.Ordinal);
            await File.WriteAllTextAsync(RecordingOf(library), $"{string.Join(' ', all.Order(StringComparer.Ordinal))}\n");
        }

        return denials;
    }

    private static async Task SucceedsAsync(string[] command) => ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command), command);

    /// <summary>Reads the documented settings, by the first word of the library's name.</summary>
    private static Dictionary<string, UserSettings> Rows() => File.ReadLines(Path.Combine(s_root, "docs", "how-to", "security.md"))
        .SkipWhile(line => !line.StartsWith("| Library |", StringComparison.Ordinal))
        .Skip(2)
        .TakeWhile(line => line.StartsWith('|'))
        .Select(line => line.Split(" |"))
        .ToDictionary(
            cells => cells[0].Split(' ')[1].ToLowerInvariant(),
            cells => new UserSettings { Keys = ListIn(cells[1]), Channels = ListIn(cells[2]), Commands = ListIn(cells[3]) },
            StringComparer.Ordinal);

    private static ImmutableArray<string> ListIn(string cell) =>
        [.. cell.Replace("\\", "", StringComparison.Ordinal).Split([' ', '`', '[', ']', '"', ','], StringSplitOptions.RemoveEmptyEntries)];

    private static string[] RecordedCommands(string library) => File.ReadAllText(RecordingOf(library)).Trim().Split(' ');

    private static string RecordingOf(string library) => Path.Combine(Path.GetDirectoryName(ThisFile())!, "Commands", $"{library}.txt");

    private static string Application(string file) => Path.Combine(Path.GetDirectoryName(ThisFile())!, "Applications", file);

    private static string ThisFile([CallerFilePath] string path = "") => path;
}
