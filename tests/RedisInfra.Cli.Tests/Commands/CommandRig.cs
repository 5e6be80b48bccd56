using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Command.Local;
using Pulumi.Random;
using RedisInfra.Operations;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>Runs the CLI with fake verification and a small Pulumi program: one deployment, a data file and a password.</summary>
internal sealed class CommandRig : IDisposable
{
    private const string Deployment = """
        { "cache": { "topology": { "kind": "sentinel" }, "platform": { "kind": "local" }, "monitoring": { "enabled": true }, "tls": { "enabled": true },
          "waivers": { "backup": "a test" } } }
        """;

    private readonly Scratch _scratch = new();

    public CommandRig()
    {
        _scratch.Write("Pulumi.yaml", "name: redisinfra\n");
        _scratch.Write("Pulumi.local.yaml", "config: { redisinfra:content: one }\n");
    }

    public Action Validate { get; set; } = () => { };

    public Func<DrillKind, VerificationStatus> Drill { get; set; } = _ => VerificationStatus.Passed;

    /// <summary>An exception for the checks to throw instead of returning a result.</summary>
    public Exception? CheckException { get; set; }

    /// <summary>The status that <c>redisinfra status</c> reads.</summary>
    public DeploymentStatus Status { get; set; } = new() { Name = "cache", Topology = "standalone" };

    /// <summary>Returns the directives that <c>drift</c> finds outside the plan, or throws.</summary>
    public Func<ImmutableArray<string>> Unplanned { get; set; } = () => [];

    /// <summary>The detail of every drill's result.</summary>
    public string DrillDetail { get; set; } = "as the rig says";

    public VerificationStatus Check { get; set; } = VerificationStatus.Passed;

    /// <summary>The key counts to return, in order. The last count repeats.</summary>
    public Queue<long> Keys { get; set; } = [];

    public List<DrillKind> DrillsRun { get; } = [];

    /// <summary>The workload runs, and whether a drill ran during each.</summary>
    public List<(string Deployment, IReadOnlyDictionary<WorkloadKind, WorkloadSettings> Workloads, bool Disturbed)> WorkloadRuns { get; } = [];

    /// <summary>The status of every workload result.</summary>
    public VerificationStatus WorkloadStatus { get; set; } = VerificationStatus.Passed;

    /// <summary>The request of the last drill.</summary>
    public VerificationRequest? Request { get; private set; }

    /// <summary>Runs during a drill, while the journal lists the disrupted node.</summary>
    public Action DuringDrill { get; set; } = () => { };

    /// <summary>The deployments and nodes that were repaired after an interrupted drill.</summary>
    public List<string> Repairs { get; } = [];

    /// <summary>Whether that repair succeeds.</summary>
    public bool RepairSucceeds { get; set; } = true;

    /// <summary>The writes that each drill loses on connections other than the application's.</summary>
    public long LostWrites { get; set; }

    public ImmutableArray<DrillKind> DrillsOfStack { get; set; } = [DrillKind.Graceful, DrillKind.Crash];

    /// <summary>The planned persistence. The running deployment has an AOF.</summary>
    public PersistenceMode Persistence { get; set; } = PersistenceMode.Aof;

    public AuthSettings Auth { get; set; } = new() { Enabled = false };

    public string? Passphrase { get; set; }

    public string? Debug { get; set; }

    /// <summary>The shell command that checks the file for drift.</summary>
    public string Probe { get; set; } = "true";

    /// <summary>The user's answer to a prompt. Null means that there is no terminal.</summary>
    public string? Answer { get; set; }

    public bool OnGitHub { get; set; }

    /// <summary>Where the command looks for the Pulumi CLI. By default it finds none.</summary>
    public string? SearchPath { get; set; }

    public string Out { get; private set; } = "";

    public string Error { get; private set; } = "";

    public string this[string name] => _scratch[name];

    public string? File => System.IO.File.Exists(_scratch["file"]) ? System.IO.File.ReadAllText(_scratch["file"]) : null;

    public void Write(string name, string content) => _scratch.Write(name, content);

    public async Task<int> RunAsync(params string[] args)
    {
        await using var output = new StringWriter { NewLine = "\n" };
        await using var error = new StringWriter { NewLine = "\n" };
        var code = await App.RunAsync(args, new()
        {
            Definition = new(Read, Define, Targets)
            {
                Describe = _ => [Describe()],
            },
            Verification = new VerificationRun(
                (_, _) => CheckException is null
                    ? Task.FromResult<ImmutableArray<CheckResult>>([new("ping", Check, "every node answers")])
                    : Task.FromException<ImmutableArray<CheckResult>>(CheckException),
                request => (deployment, kind, _) => DrillAsync(request, deployment, kind),
                RunWorkloadsAsync,
                (_, _, _) => Task.FromResult(Count()),
                (deployment, disturbed, _) =>
                {
                    Repairs.Add($"{deployment.Name}: {string.Join(", ", disturbed)}");
                    return Task.FromResult(new Healing(RepairSucceeds, "as the rig says"));
                },
                d => Task.FromResult(new DeploymentFacts { Topology = d.Topology, Platform = d.Platform }),
                TimeProvider.System),
            Status = _ => Task.FromResult(Status),
            FindUnplannedDirectives = _ => Task.FromResult(Unplanned()),
            Terminal = new(output, error, () => Answer, Interactive: Answer is not null, Colour: false) { OnGitHub = OnGitHub },
            Environment = name => name switch
            {
                "PULUMI_CONFIG_PASSPHRASE" => Passphrase,
                "REDISINFRA_DEBUG" => Debug,
                "PATH" => SearchPath,
                _ => null,
            },
            WorkingDirectory = _scratch.Path,
            Random = new SeededRandom(1),
        }, CancellationToken.None);
        (Out, Error) = (output.ToString(), error.ToString());
        return code;
    }

    public void Dispose() => _scratch.Dispose();

    /// <summary>Reads only the environment and the verification settings from the stack file.</summary>
    private StackConfig Read(IReadOnlyDictionary<string, string> config, string root, string stack)
    {
        Validate();
        var read = StackConfig.Read(
            config.Where(c => c.Key is "redisinfra:environment" or "redisinfra:verification").Append(new("redisinfra:deployments", Deployment))
                .ToDictionary(StringComparer.Ordinal),
            root,
            stack);
        return read with { Deployments = [], Advice = [], Verification = read.Verification with { Drills = DrillsOfStack } };
    }

    private Dictionary<string, object?> Define()
    {
        var config = new Config("redisinfra");
        var password = new RandomPassword("password", new RandomPasswordArgs { Length = 20 });
        _ = new Command("file", new CommandArgs
        {
            Create = config.Get("create") ?? $"printf %s \"$CONTENT\" > {_scratch["file"]}",
            Delete = $"rm -f {_scratch["file"]}",
            Environment = { ["CONTENT"] = config.Require("content"), ["PASSWORD"] = password.Result, ["REDISINFRA_HOLDS_DATA"] = "true", ["REDISINFRA_PROBE"] = Probe },
            Triggers = config.Get("trigger") is { } trigger ? new object[] { trigger } : new InputList<object>(),
        });
        var cache = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["topology"] = "standalone",
            ["platform"] = "local",
            ["endpoints"] = new Dictionary<string, object?>(StringComparer.Ordinal) { ["primary"] = new[] { "127.0.0.1:6379" } },
            ["password"] = password.Result,
        };
        return new(StringComparer.Ordinal)
        {
            ["deployments"] = new Dictionary<string, object?>(StringComparer.Ordinal) { ["cache"] = cache },
            ["targets"] = new Dictionary<string, object?>(StringComparer.Ordinal) { ["cache"] = Output.CreateSecret("as the rig says") },
        };
    }

    /// <summary>Has no access to a platform, so the key counts are kept only in the state.</summary>
    private PlannedDeployment Describe()
    {
        var (topology, settings) = (new StandaloneTopology(), new RedisSettings { Auth = Auth, Persistence = new() { Mode = Persistence } });
        return new("local", topology, settings, topology.Plan("cache", settings, new SharedHostAddressing("127.0.0.1", topology, settings)));
    }

    private static ImmutableArray<RunningDeployment> Targets(string targets) =>
        [.. JsonSerializer.Deserialize<Dictionary<string, string>>(targets)!.Keys.Select(name => new RunningDeployment
        {
            Name = name,
            Topology = "standalone",
            Platform = "local",
            Shape = new() { Failover = FailoverMode.None, Primaries = 1, ReplicasPerPrimary = 0 },
            Nodes =
            [
                new()
                {
                    Name = "cache-node-0",
                    Kind = NodeKind.Data,
                    Role = NodeRole.Primary,
                    Host = "127.0.0.1",
                    Port = 6379,
                    Data = "/data",
                    Configuration = ImmutableSortedDictionary<string, string>.Empty.Add("appendonly", "yes"),
                },
            ],
        })];

    /// <summary>Reports a new server process each time, with no record of deleted keys.</summary>
    private KeyCensus? Count() => Keys.Count == 0
        ? null
        : new()
        {
            At = DateTimeOffset.UnixEpoch,
            Platform = "local",
            Nodes = ["cache-node-0"],
            Planned = 1,
            Persistent = true,
            Shards = ImmutableSortedDictionary<int, KeyCount>.Empty.Add(0, new()
            {
                Node = "cache-node-0",
                IsPrimary = true,
                Keys = Keys.Count > 1 ? Keys.Dequeue() : Keys.Peek(),
                Process = Guid.NewGuid().ToString(),
                History = Guid.NewGuid().ToString(),
            }),
        };

    private async Task<ImmutableArray<WorkloadResult>> RunWorkloadsAsync(
        RunningDeployment deployment, IReadOnlyDictionary<WorkloadKind, WorkloadSettings> workloads, Func<Task<bool>> runDrills, Action<string> print)
    {
        WorkloadRuns.Add((deployment.Name, workloads, await runDrills()));
        return [.. workloads.Keys.Select(kind => new WorkloadResult { Name = WireName.Of(kind), Status = WorkloadStatus, Detail = "as the rig says" })];
    }

    private async Task<DrillResult> DrillAsync(VerificationRequest request, RunningDeployment deployment, DrillKind kind)
    {
        Request = request;
        DrillsRun.Add(kind);
        if (request.Journal is { } journal)
        {
            await journal.BeginAsync(deployment, deployment.Nodes);
            DuringDrill();
            await journal.EndAsync(deployment);
        }

        return new()
        {
            Name = kind.ToString().ToLowerInvariant(),
            Status = Drill(kind),
            Detail = DrillDetail,
            WriteGapMs = 100 * DrillsRun.Count,
            TotalAcknowledged = 3000,
            TotalLost = LostWrites,
            Acknowledged = 1000,
            AcknowledgedLost = 0,
        };
    }
}
