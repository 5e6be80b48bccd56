using RedisInfra.Components;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>Commands take paths and short forms as people type them, and refuse a wrong file before it fills the memory.</summary>
public sealed class TypedInputTests : IDisposable
{
    private const string Stack = "Pulumi.local.yaml";

    private static readonly string s_home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);

    private readonly ProjectRig _rig = new() { ProofKey = "0123456789abcdef0123456789abcdef", Passphrase = "a passphrase of this test" };

    public TypedInputTests()
    {
        _rig["Pulumi.yaml"] = "name: redisinfra\n";
        Write("topology: sentinel");
    }

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("topology: sentinel", "topology.sentinels", "5", "topology: { sentinels: 5, kind: sentinel }")]
    [InlineData("topology: sentinel", "topology.kind", "cluster", "topology: { kind: cluster }")]
    [InlineData("topology: { kind: sentinel, replicas: 1 }", "topology", "replication", "topology: { kind: replication, replicas: 1 }")]
    [InlineData("topology: sentinel, auth: { users: { a: { keys: [x, z] } } }", "auth.users.a.keys", "*", "topology: sentinel, auth: { users: { a: { keys: [\"*\"] } } }")]
    public async Task Config_set_edits_and_takes_short_forms(string before, string key, string value, string after)
    {
        Write(before);

        Assert.Equal((0, ""), (await _rig.RunAsync("config", "set", $"deployments.r.{key}", value), _rig.Error));
        Assert.Equal(TextOf(after), _rig[Stack]);
    }

    [Fact]
    public async Task A_kind_in_its_short_form_can_be_read_and_overridden_below()
    {
        Assert.Equal((0, "sentinel\n"), (await _rig.RunAsync("config", "get", "deployments.r.topology.kind"), _rig.Out));

        var file = StackFile.Read(Project, "local", [ConfigOverride.Parse("deployments.r.topology.sentinels=5")], decrypt: null);
        Assert.Equal(new SentinelTopology { Sentinels = 5 }, StackConfig.Read(file.Values, Project.Directory, "local").Deployments[0].Topology);
    }

    [Fact]
    public async Task Concurrent_edits_of_a_stack_file_are_all_kept()
    {
        string[] users = ["a", "b", "c", "d"];
        Write($"topology: standalone, auth: {{ users: {{ {string.Join(", ", users.Select(user => $"{user}: {{ keys: x }}"))} }} }}");
        _rig.Secret = "the-password-of-each-user";

        var codes = await Task.WhenAll(users.Select(user => Task.Run(
            () => _rig.RunAsync("config", "set", "--secret", $"deployments.r.auth.users.{user}.password"), TestContext.Current.CancellationToken)));

        Assert.All(codes, code => Assert.Equal(0, code));
        Assert.Equal(0, await _rig.RunAsync("config", "get", "--show-secrets", "deployments.r.auth.users"));
        Assert.Equal(users.Length, _rig.Out.AsSpan().Count(_rig.Secret));
        Assert.Empty(Directory.GetFiles(Project.Directory, "*.lock"));
    }

    [Fact]
    public void A_tilde_is_the_home_folder()
    {
        Write("topology: standalone, platform: { directory: ~/redis }, backup: { to: { directory: ~/backups } }");

        Assert.Equal((Path.Combine(s_home, "redis"), Path.Combine(s_home, "backups")), DirectoriesOf(StackConfig.Read(Values, Project.Directory, "local")));
    }

    [Fact]
    public void Data_in_a_folder_named_tilde_stays_in_use_and_stops_updates_until_the_path_says_so()
    {
        var old = (Directory.CreateDirectory(_rig.PathOf("~/redis")).FullName, Directory.CreateDirectory(_rig.PathOf("~/backups")).FullName);
        Write("topology: standalone, platform: { directory: ~/redis }, backup: { to: { directory: ~/backups } }");

        Assert.Equal(old, DirectoriesOf(StackConfig.ReadDeployed(Values, Project.Directory, "local")));
        var errors = Assert.Throws<SettingsException>(() => StackConfig.Read(Values, Project.Directory, "local")).Errors;
        Assert.Equal([("~/redis", "tilde-folder"), ("~/backups", "tilde-folder")], errors.Select(error => (error.Found, error.Code)));

        _rig[Stack] = _rig[Stack].Replace("~/", "./~/", StringComparison.Ordinal);
        Assert.Equal(old, DirectoriesOf(StackConfig.Read(Values, Project.Directory, "local")));
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData("shop [old]", true)]
    [InlineData("shop\\new", true)]
    [InlineData("it's \"new\" [", false)]
    public void A_directory_in_which_the_nodes_cannot_run_is_refused(string directory, bool isRefused)
    {
        Write($"topology: standalone, platform: {{ directory: {YamlFlow.Json(directory)} }}");
        var deployment = StackConfig.Read(Values, Project.Directory, "local").Deployments[0];

        Assert.Equal(isRefused, deployment.Platform.CheckHost(deployment.Plan).Any(error => error.Code == "unusable-directory"));
    }

    [Theory]
    [InlineData("redis.conf")]
    [InlineData("missing.conf")]
    [InlineData("settings.txt")]
    public async Task Init_does_not_look_a_file_up_as_a_host(string name)
    {
        (_rig["redis.conf"], _rig["settings.txt"]) = ("appendonly yes\n", "appendonly yes\n");

        Assert.Equal(2, await _rig.RunAsync("init", "--stack", "moved", "--from", name));
        MessageAssert.Contains("--from: is a file ... [invalid-url]", _rig.Error);
    }

    [Theory]
    [InlineData("preview --stack big", "16 MiB ... [file-unreadable]")]
    [InlineData("config get --stack big environment", "16 MiB ... [file-unreadable]")]
    [InlineData("up --plan Pulumi.big.yaml", "16 MiB ... [plan-unreadable]")]
    [InlineData("promote --from local --to local2 --proof Pulumi.big.yaml", "16 MiB ... [proof-unreadable]")]
    [InlineData("status --targets Pulumi.big.yaml", "16 MiB ... [file-unreadable]")]
    [InlineData("init --stack new --from 127.0.0.1:1 --password-file Pulumi.big.yaml", "--password-file: ... 1 MiB ... [file-unreadable]")]
    [InlineData("preview", "tls.files.key: ... 1 MiB ... [file-unreadable]")]
    public async Task A_file_that_exceeds_its_limit_is_refused(string command, string expected)
    {
        _rig["Pulumi.local2.yaml"] = _rig[Stack];
        if (command is "preview")
            Write("topology: standalone, tls: { enabled: yes, issuer: files, files: { authority: a, certificate: c, key: Pulumi.big.yaml } }");
        await using (var big = File.Create(_rig.PathOf("Pulumi.big.yaml")))
            big.SetLength(SmallFile.MaxDocumentBytes + 1);

        Assert.Equal(2, await _rig.RunAsync(command.Split(' ')));
        MessageAssert.Contains(expected, _rig.Error);
    }

    [Fact]
    public void An_input_may_reach_its_limit()
    {
        using var input = new MemoryStream(new byte[SmallFile.MaxSecretBytes]);

        Assert.Equal(SmallFile.MaxSecretBytes, SmallFile.ReadBytes(input, SmallFile.MaxSecretBytes).Length);
    }

    private ProjectFile Project => ProjectFile.Find(_rig.PathOf("."));

    private IReadOnlyDictionary<string, string> Values => StackFile.Read(Project, "local", [], decrypt: null).Values;

    private static string TextOf(string settings) =>
        $"config:\n  redisinfra:defaults: {{ platform: local }}\n  redisinfra:deployments:\n    r: {{ {settings} }}\n";

    private void Write(string settings) => _rig[Stack] = TextOf(settings);

    private (string Nodes, string Backups) DirectoriesOf(StackConfig config) => (
        ((LocalPlatform)config.Deployments[0].Platform).Directory,
        Path.GetFullPath(config.Deployments[0].Settings.Backup.To!.In(Project.Directory).Directory!));
}
