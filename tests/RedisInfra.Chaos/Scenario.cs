using System.Collections.Immutable;

namespace RedisInfra.Chaos;

/// <summary>The initial deployment and the steps that a seed generates. Seeds depend on the order of the lists and of the random draws.</summary>
internal sealed record Scenario(int Seed, DeploymentSettings InitialSettings, ImmutableArray<Step> Steps)
{
    private static readonly StepKind[] s_kinds =
    [
        StepKind.Up, StepKind.Up, StepKind.UpKilled, StepKind.UpKilled, StepKind.UpWhileNodesAreKilled,
        StepKind.KillNodes, StepKind.KillNodes, StepKind.DamageFile, StepKind.ClockJump, StepKind.Pause,
    ];

    private static readonly StepKind[] s_withOverload = [.. s_kinds, StepKind.UpWhileBusy, StepKind.UpAtMaxClients];

    private static readonly StepKind[] s_withMigration =
    [
        .. s_withOverload,
        StepKind.MigrationSourceKilled, StepKind.MigrationSourceKilled, StepKind.MigrationTargetKilled, StepKind.MigrationTargetKilled,
    ];

    /// <summary>
    /// The scenarios that kill a primary at the worst moments, which random steps would rarely hit. The thorough run repeats them. Their seeds are above
    /// those that the program picks by itself.
    /// </summary>
    public static ImmutableArray<Scenario> Scripted { get; } =
    [
        Script(
            20_000_001, "sentinel",
            StepKind.PrimaryKilledWhileReplicaLags, StepKind.PrimaryKilledDuringFullSync, StepKind.PrimaryKilledDuringSwitchover,
            StepKind.PrimaryKilledWithSentinel, StepKind.PrimaryKilledTwice),
        Script(
            20_000_002, "cluster",
            StepKind.PrimaryKilledWhileReplicaLags, StepKind.PrimaryKilledDuringFullSync, StepKind.PrimaryKilledDuringSwitchover,
            StepKind.PrimaryKilledTwice),
        Combine(
            20_000_003, "sentinel",
            (StepKind.FullPrimaryReplaced, ExtraFaults.KilledLoops),
            (StepKind.PrimaryKilledWhileReplicaLags, ExtraFaults.SilentSentinel),
            (StepKind.PrimaryRestartedDuringElection, ExtraFaults.SilentSentinel)),
        Combine(
            20_000_004, "sentinel",
            (StepKind.ReplicaKilledDuringElection, ExtraFaults.CpuLoad),
            (StepKind.PrimaryKilledWhileReplicaLags, ExtraFaults.SilentMajority | ExtraFaults.CpuLoad),
            (StepKind.PrimaryRestartedDuringElection, ExtraFaults.SilentMajority | ExtraFaults.KilledLoops),
            (StepKind.PrimaryKilledTwice, ExtraFaults.SilentSentinel)),
        Combine(
            20_000_005, "cluster",
            (StepKind.PrimaryRestartedDuringElection, ExtraFaults.CpuLoad),
            (StepKind.PrimaryKilledWhileReplicaLags, ExtraFaults.KilledLoops),
            (StepKind.ReplicaKilledDuringElection, ExtraFaults.CpuLoad),
            (StepKind.FullPrimaryReplaced, ExtraFaults.KilledLoops)),
    ];

    public static Scenario Of(int seed) => Scripted.FirstOrDefault(scenario => scenario.Seed == seed) ?? Draw(seed);

    private static Scenario Script(int seed, string topology, params StepKind[] kinds) =>
        Combine(seed, topology, [.. kinds.Select(kind => (kind, ExtraFaults.None))]);

    /// <summary>Runs the steps on shards with two replicas and the default failover timeout.</summary>
    private static Scenario Combine(int seed, string topology, params (StepKind Kind, ExtraFaults Extra)[] steps)
    {
        var random = new Random(seed);
        var settings = new DeploymentSettings { Kind = topology, Persistence = "aof", FailoverSeconds = 5 };
        return new(seed, settings, [.. steps.Select(step => new Step(step.Kind, settings, random.Next(), Damage: null, step.Extra))]);
    }

    private static Scenario Draw(int seed)
    {
        var random = new Random(seed);
        var regression = Regression.All.FirstOrDefault(r => r.Seed == seed);
        var drawsTls = regression is not { BeforeTls: true };
        var initial = DeploymentSettings.Draw(random, drawsTls) with { FastFailover = regression is not { NeedsSlowFailover: true } };
        var settings = initial;
        var steps = ImmutableArray.CreateBuilder<Step>();
        var kinds = (regression, initial.Kind) switch
        {
            ({ BeforeOverload: true }, _) => s_kinds,
            (_, "cluster") => s_withMigration,
            _ => s_withOverload,
        };
        for (var count = random.Next(2, 6); count > 0; count--)
        {
            var kind = kinds[random.Next(kinds.Length)];
            if (kind is StepKind.Up or StepKind.UpKilled or StepKind.UpWhileNodesAreKilled or StepKind.UpWhileBusy or StepKind.UpAtMaxClients)
                settings = random.Next(3) > 0 ? settings.WithRandomSettings(random, drawsTls) : settings.WithRandomTopology(random);
            else if (kind is StepKind.MigrationSourceKilled or StepKind.MigrationTargetKilled)
                settings = settings.WithOtherShardCount();
            steps.Add(new(kind, settings, random.Next(), regression?.Damage));
        }

        return new(seed, initial, steps.ToImmutable());
    }
}
