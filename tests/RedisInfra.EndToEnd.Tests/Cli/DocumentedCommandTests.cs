using System.Text.RegularExpressions;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Extracts the CLI commands from the README and the docs, and runs them on a matching stack.</summary>
public sealed partial class DocumentedCommandTests
{
    private const string Stack = $$"""
        config:
          redisinfra:defaults: { platform: { kind: local }, failover: { downAfter: 2s }, backup: { to: { directory: backups } }, tls: { enabled: true } }
          redisinfra:verification: { {{NoBudget.Setting}} }
          redisinfra:deployments:
            redis: { topology: { kind: standalone }, networking: { port: 12320 } }
            sessions:
              topology: { kind: sentinel, replicas: 1, sentinels: 3 }
              networking: { port: 12330, sentinelPort: 12340 }
              auth: { users: { shop: { keys: ["shop:*"] } } }
        """;

    private const string InContinuousBackupTests = "needs a running archiver: ContinuousBackupTests runs it";
    private const string InRecoveryTests = "needs Kubernetes and a registry: RecoveryTests runs it";
    private const string NeedsKubernetes = "needs a deployment on Kubernetes";

    private static readonly Dictionary<string, string> s_skipReasons = new(StringComparer.Ordinal)
    {
        ["backup --stack prod"] = "needs a deployment on Azure, and a storage account",
        ["diagnose"] = "exits with 1 after a failover that a busy machine causes: DiagnoseTests runs it alone",
        ["archive"] = InContinuousBackupTests,
        ["restore --deployment sessions --at 2027-01-31T14:05:09.412Z --overwrite"] = InContinuousBackupTests,
        ["image --stack prod"] = "needs a registry on Azure",
        ["image --stack prod --repository NAME.azurecr.io/redis-verifier"] = InRecoveryTests,
        ["connect --stack prod -- SET tutorial 1"] = "needs a deployment on Azure",
        ["connect --stack prod -- DEL tutorial"] = "needs a deployment on Azure",
        ["restore --stack prod --deployment sessions --match tutorial"] = "needs a deployment on Azure",
        ["connect --stack staging -- DBSIZE"] = NeedsKubernetes,
        ["outputs --stack prod --format k8s-secret --show-secrets"] = "needs a deployment on Azure",
        ["outputs --external --user shop --format dotenv --show-secrets"] = "needs Kubernetes: ExternalClientTests runs it",
        ["promote --from staging --to prod --proof proof.json"] = "needs a proof from another stack: PipelineTests runs it",
        ["import --deployment cache --from dump.rdb"] = "needs Docker, and the snapshot of a Compose service",
        ["init"] = "needs an empty directory: FirstStepsTests runs it",
        ["logs DEPLOYMENT-gateway"] = "needs Kubernetes: ExternalClientTests runs it",
        ["render"] = "needs --out",
        ["status --stack staging"] = NeedsKubernetes,
        ["up --stack dev"] = "needs Docker: RedisInfra.Docker.Tests",
    };

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Every_documented_command_succeeds()
    {
        var commands = DocumentedCommands();
        Assert.Empty(s_skipReasons.Keys.Except(commands));
        Assert.DoesNotContain(commands.Except(s_skipReasons.Keys), command => command.StartsWith("image", StringComparison.Ordinal)); // it would contact registries
        await using var project = new TestProject(Stack) { PassesStackOption = false };
        var shippedStacks = Directory.GetFiles(Repository.Path(""), "Pulumi.*.yaml");
        foreach (var other in shippedStacks.Where(file => !file.EndsWith("local.yaml", StringComparison.Ordinal)))
            await File.WriteAllTextAsync(Path.Combine(project.Root, Path.GetFileName(other)), Repository.ReadFilledIn(other));

        var failed = new List<string>();
        foreach (var command in commands.Except(s_skipReasons.Keys).OrderBy(RunOrder))
        {
            if (command.Contains("dump.rdb", StringComparison.Ordinal))
                CopyBackupToDumpFile(project);
            var words = Repeats().Replace(command, "--repeat 1").Replace("10m", "1s", StringComparison.Ordinal).Split(' ');
            if (words[0] is "backup")
                await project.RedisCli("redis-node-0", "redis", "SET", "key", "value"); // an empty backup cannot replace existing keys
            // Earlier commands have written keys, so these need --overwrite, as the docs say.
            string[] overwrite = words[0] is "restore" or "import" ? ["--overwrite"] : [];
            string[] answer = words[0] is "destroy" ? ["--yes"] : []; // a reader answers the prompt
            var run = await project.Run([.. words, .. overwrite, .. answer]);
            if (run.ExitCode != 0)
                failed.Add($"{command}: {run}");
        }

        Assert.True(failed.Count == 0, string.Join('\n', failed));
    }

    private static void CopyBackupToDumpFile(TestProject project)
    {
        var backups = Directory.GetFiles(Path.Combine(project.Root, "backups", "local", "redis"), "*.rdb", SearchOption.AllDirectories);
        File.Copy(backups[0], Path.Combine(project.Root, "dump.rdb"));
    }

    /// <summary>Returns the documented commands without the program's name, in reading order.</summary>
    private static List<string> DocumentedCommands()
    {
        // TutorialTests, MovingInTests and BitnamiGuideTests run their own pages. A generated page only names commands, and Cli.Tests checks those.
        string[] tested = ["docs/tutorials/kubernetes.md", "docs/how-to/moving-in.md", "docs/how-to/migrating-from-bitnami.md"];
        var files = Directory.GetFiles(Repository.Path("docs"), "*.md", SearchOption.AllDirectories)
            .Except(tested.Select(page => Path.GetFullPath(Repository.Path(page))), StringComparer.Ordinal);
        var pages = files.Order(StringComparer.Ordinal).Prepend(Repository.Path("README.md")).Select(File.ReadAllText);
        var matches = pages.Where(page => !page.StartsWith("<!-- Generated", StringComparison.Ordinal)).SelectMany(page => Command().Matches(page));
        return [.. matches.Select(match => match.Groups["command"].Value.Trim()).Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Orders the commands: <c>up</c> first and <c>destroy</c> last. <c>config</c> and <c>import</c> run late, because they would disturb the others.</summary>
    private static int RunOrder(string command) => command.Split(' ')[0] switch { "up" => 0, "config" or "import" => 2, "destroy" => 3, _ => 1 };

    [GeneratedRegex(@"(^ *|`)(\./)?redisinfra (?<command>[a-z][^`#|\r\n]*)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Command();

    [GeneratedRegex("--repeat [0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Repeats();
}
