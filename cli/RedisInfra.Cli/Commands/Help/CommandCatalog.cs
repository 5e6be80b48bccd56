using System.Collections.Immutable;
using System.CommandLine;

namespace RedisInfra.Cli.Commands;

/// <summary>Lists every command with its group, summary and examples, for the parser, the help and the reference.</summary>
internal static class CommandCatalog
{
    public static ImmutableArray<CommandGroup> Groups { get; } =
    [
        new("Deploy",
        [
            new(UpCommand.Create, "Deploy the stack and verify it", "up", "up --stack dev --skip-drills"),
            new(PreviewCommand.Create, "Show what `up` would change", "preview", "preview --stack dev --plan plan.json"),
            new(DestroyCommand.Create, "Delete what `up` created", "destroy", "destroy --stack dev --delete-data --yes"),
            new(RenderCommand.Create, "Write Kubernetes manifests or ARM templates",
                "render --stack staging --out manifests --with-secrets"),
        ]),
        new("Connect",
        [
            new(ConnectCommand.Create, "Open redis-cli on a deployment",
                "connect --deployment cache", "connect --node cache-node-0 -- INFO memory"),
            new(OutputsCommand.Create, "Show addresses, passwords and connection strings",
                "outputs", "outputs --deployment cache --format dotenv --show-secrets"),
        ]),
        new("Inspect and troubleshoot",
        [
            new(StatusCommand.Create, "Show the nodes' health", "status", "status sessions --json"),
            new(DiagnoseCommand.Create, "Find out why Redis is slow, full or failing", "diagnose", "diagnose sessions --html diagnosis.html"),
            new(LogsCommand.Create, "Print the nodes' logs", "logs sessions", "logs sessions-node-0 --follow"),
            new(DriftCommand.Create, "Show what has changed since the last `up`", "drift --stack staging"),
            new(MonitorCommand.Create, "Write Prometheus alerts and a Grafana dashboard", "monitor --out monitoring"),
        ]),
        new("Verify",
        [
            new(VerifyCommand.Create, "Run checks, failover drills and workloads",
                "verify", "verify --deployment sessions --drill crash --html report.html"),
            new(PromoteCommand.Create, "Check that one stack's verification covers the next stack",
                "promote --from staging --to prod --proof proof.json"),
        ]),
        new("Maintain",
        [
            new(RestartCommand.Create, "Restart nodes one at a time", "restart --deployment sessions"),
            new(FailoverCommand.Create, "Promote a replica", "failover", "failover --node sessions-node-1"),
            new(RepairCommand.Create, "Recover nodes with damaged data files",
                "repair", "repair --node cache-node-0 --accept-loss"),
            new(RotateCommand.Create, "Rotate passwords or certificates", "rotate --grace 10m", "rotate --certificates"),
            new(RevokeCommand.Create, "Revoke a leaked password", "revoke --deployment sessions --user default"),
        ]),
        new("Back up and move data",
        [
            new(BackupCommand.Create, "Take a backup", "backup", "backup --deployment sessions --to s3://backups/redis"),
            new(ArchiveCommand.Create, "Run continuous backups until stopped", "archive --deployment sessions"),
            new(BackupsCommand.Create, "List the backups", "backups --deployment sessions"),
            new(RestoreCommand.Create, "Restore a backup, or a moment",
                "restore --deployment sessions", "restore --deployment sessions --match \"cart:*\"",
                "restore --deployment sessions --at \"10m ago\" --overwrite"),
            new(ImportCommand.Create, "Copy keys from another Redis or an RDB file",
                "import --deployment cache --from dump.rdb",
                "import --deployment cache --from redis://old-redis.example:6379 --follow"),
            new(CompareCommand.Create, "Compare a deployment's keys with another Redis",
                "compare --deployment cache --from redis://old-redis.example:6379"),
            new(ImageCommand.Create, "Build and push the image for scheduled backups",
                "image --stack prod --repository registry.example/redis-verifier"),
        ]),
        new("Configure",
        [
            new(InitCommand.Create, "Create a stack file", "init --stack shop --platform docker --topology sentinel"),
            new(ConfigCommand.Create, "Read and change settings",
                "config set defaults.memory.limit 256Mi", "config set --secret deployments.cache.auth.password",
                "config get defaults.memory.limit", "config rm defaults.memory.limit"),
            new(ExplainCommand.Create, "Describe a setting or an error code", "explain memory.policy", "explain stack-locked"),
            new(StacksCommand.Create, "List the project's stacks", "stacks"),
            new(SchemaCommand.Create, "Print the JSON Schema for stack files", "schema"),
        ]),
        new("Set up and get help",
        [
            new(DoctorCommand.Create, "Check this machine's prerequisites", "doctor", "doctor --stack dev"),
            new(CompletionCommand.Create, "Print a shell completion script", "completion bash"),
            new(VersionCommand.Create, "Print the CLI's version", "version"),
            new(HelpCommand.Create, "Show a command's options and examples", "help up", "help config set"),
        ]),
    ];

    public static IEnumerable<CommandEntry> Entries => Groups.SelectMany(group => group.Commands);

    /// <summary>Returns the examples of a command, such as <c>config set</c>, as whole command lines.</summary>
    public static IEnumerable<string> ExamplesOf(string path) => Entries
        .SelectMany(entry => entry.Examples)
        .Where(example => example == path || example.StartsWith($"{path} ", StringComparison.Ordinal))
        .Select(example => $"redisinfra {example}");

    /// <summary>Returns the words that select a command, such as <c>config set</c>.</summary>
    public static string PathOf(Command command) =>
        command.Parents.FirstOrDefault() is Command parent and not RootCommand ? $"{PathOf(parent)} {command.Name}" : command.Name;
}
