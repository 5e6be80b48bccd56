using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the verdicts on applications with several instances, pools and errors.</summary>
[Runs(Needs.OnlyCpu)]
public sealed class ApplicationFleetTests
{
    private const int Fleets = 300;

    private static readonly SimulatedInstance s_one = new();

    [Fact]
    public void Over_random_fleets_an_application_is_never_back_while_an_instance_is_not()
    {
        var states = new HashSet<ApplicationState>();
        for (var seed = 0; seed < Fleets; seed++)
        {
            var random = new Random(seed);
            var (healthy, hasIdentities) = RandomFleet(random, poolsMayChange: false);
            var fleet = Array.ConvertAll(healthy, instance => random.Next(3) == 0 ? RandomlyBroken(instance, random) : instance);

            var result = new SimulatedFreeze(random, fleet).Result;

            states.Add(result.State);
            var slowest = fleet.Max(instance => Math.Max(instance.BackAt ?? int.MaxValue, instance.FailsUntil));
            // Instances that look alike differ only in the amount of their work, which takes a while to show.
            var tolerance = hasIdentities ? 0 : 2000;
            var isTrue = result.State != ApplicationState.Back || result.BackMs >= slowest - tolerance;
            Assert.True(isTrue && result.State != ApplicationState.Unaffected, Describe(seed, result, fleet));
        }

        Assert.Equal([ApplicationState.Stuck, ApplicationState.Back, ApplicationState.Unknown, ApplicationState.PartlyBack], states.Order());
    }

    [Fact]
    public void Over_random_fleets_a_healthy_application_is_back_when_its_last_instance_is()
    {
        var unknown = 0;
        for (var seed = 0; seed < Fleets; seed++)
        {
            var (fleet, _) = RandomFleet(new Random(seed), poolsMayChange: true);

            var result = new SimulatedFreeze(fleet).Result;

            var latest = fleet.Max(instance => instance.BackAt + (instance.Period * (instance.Pool + 1))) + 400;
            Assert.True(result.State == ApplicationState.Unknown || result.BackMs <= latest, Describe(seed, result, fleet));
            unknown += result.State == ApplicationState.Unknown ? 1 : 0;
        }

        // A pool can happen to grow just as the fault ends.
        Assert.InRange(unknown, 0, Fleets / 100);
    }

    [Fact]
    public void Over_random_fleets_irregular_traffic_and_usual_errors_hardly_ever_fail_the_budget()
    {
        var (unknown, failures) = (0, new List<string>());
        for (var seed = 0; seed < Fleets; seed++)
        {
            var random = new Random(seed);
            var usualFailures = random.GetItems([0, 0.02, 0.05, 0.1, 0.3, 0.6], 1)[0];
            var (fleet, _) = RandomFleet(random, poolsMayChange: true);
            fleet = Array.ConvertAll(
                fleet, each => each with { Period = Math.Min(each.Period, 250) / 5, Regularity = 0.2, UsualFailures = usualFailures });

            var report = new WitnessReport { Applications = new SimulatedFreeze(random, fleet).Results };

            var result = Assert.Single(report.Applications);
            var isLate = result.SlowestPartMs > Budget.ApplicationGap!.Value.TotalMilliseconds;
            if (isLate || report.Problems(Budget).Any())
                failures.Add(Describe(seed, result, fleet));
            unknown += result.State == ApplicationState.Unknown ? 1 : 0;
        }

        // A pool that grows late, after a lull in the traffic, looks like an instance that comes back.
        Assert.True(failures.Count <= Fleets / 100, string.Join('\n', failures));
        Assert.InRange(unknown, 0, Fleets / 25);
    }

    [Theory]
    [InlineData("shop-", "10.0.0.7", "1 of 3 instances ... shop-1, shop-2")]
    [InlineData("shop", "10.0.0.", "1 of 3 instances ... 10.0.0.1, 10.0.0.2")]
    [InlineData("shop", "10.0.0.7", "1 of 3 connections")]
    public void Hanging_instances_hold_the_fault_and_fail_the_budget(string name, string host, string detail)
    {
        SimulatedInstance Instance(int number) =>
            new() { Name = name.EndsWith('-') ? name + number : name, Host = host.EndsWith('.') ? host + number : host };

        var drill = new SimulatedFreeze(Instance(0), Instance(1).Hanging(), Instance(2).Hanging());

        Assert.Equal(
            (ApplicationState.PartlyBack, null, SimulatedFreeze.HoldLimit), (drill.Result.State, drill.Result.BackMs, drill.ReleasedAt));
        MessageAssert.Contains(detail, drill.Result.Detail);
        var report = new WitnessReport { Applications = drill.Results };
        MessageAssert.Contains("shop ... [client-partly-back]", Assert.Single(report.Warnings(new())));
        MessageAssert.Contains("shop ... [client-partly-back]", Assert.Single(report.Problems(Budget)));
    }

    [Fact]
    public void A_pool_that_grows_does_not_hide_hanging_instances() =>
        Assert.Equal(
            ApplicationState.PartlyBack, new SimulatedFreeze(s_one with { NewPool = 4 }, s_one.Hanging(), s_one.Hanging()).Result.State);

    [Fact]
    public void A_busy_cache_does_not_hide_a_hanging_queue()
    {
        var drill = new SimulatedFreeze(
            s_one with { Command = "get", Period = 10, NewPool = 2 }, s_one.Hanging() with { Command = "xadd" });

        Assert.Equal(ApplicationState.PartlyBack, drill.Result.State);
        Assert.Contains("XADD", drill.Result.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void The_slower_of_two_processes_in_one_pod_gives_the_time() =>
        Assert.InRange(
            new SimulatedFreeze(s_one with { Pool = 8 }, s_one with { Pool = 8, BackAt = 11_600 }).Result.BackMs!.Value, 11_600, 12_000);

    [Fact]
    public void Instances_that_end_are_unknown_and_only_warn()
    {
        var report = new WitnessReport { Applications = new SimulatedFreeze(s_one, s_one with { BackAt = null }).Results };

        Assert.Equal(ApplicationState.Unknown, Assert.Single(report.Applications).State);
        MessageAssert.Contains("shop ... [client-unconfirmed]", Assert.Single(report.Warnings(Budget)));
        Assert.Empty(report.Problems(Budget));
    }

    [Theory]
    [InlineData(17_000)]
    [InlineData(21_300)]
    [InlineData(25_000)]
    public void A_job_that_rests_through_the_freeze_is_unknown_whenever_it_resumes(int at) =>
        Assert.Equal(ApplicationState.Unknown, new SimulatedFreeze(s_one with { Rests = true, BackAt = at }).Result.State);

    [Fact]
    public void Work_that_pings_always_hide_can_be_stuck() =>
        Assert.Equal(ApplicationState.Stuck, new SimulatedFreeze(s_one.Hanging() with { Pings = true, Period = 1000 }).Result.State);

    [Theory]
    [InlineData("evalsha", false)]
    [InlineData("set", false)]
    [InlineData("set", true)]
    public void New_errors_count_against_the_application_that_gets_them(string othersCommand, bool isHidden)
    {
        var failing = s_one with { Name = "limiter", Command = "evalsha", FailsUntil = int.MaxValue, Pings = isHidden };

        var drill = new SimulatedFreeze(failing, s_one with { Command = othersCommand, Period = 5 });

        Assert.Equal(["limiter PartlyBack", "shop Back"], drill.Results.Select(result => $"{result.Name} {result.State}"));
        MessageAssert.Contains("EVALSHA ... NOSCRIPT", drill.Results[0].Detail);
        Assert.Equal(SimulatedFreeze.HoldLimit, drill.ReleasedAt);
    }

    [Theory]
    [InlineData(7100, 0, 7000)]
    [InlineData(12_000, 0, 12_000)]
    [InlineData(0, 1, 7000)]
    public void Errors_that_end_or_are_usual_do_not_count(int failsUntil, double usualFailures, int backAt)
    {
        var result = new SimulatedFreeze(s_one with { FailsUntil = failsUntil, UsualFailures = usualFailures }).Result;

        Assert.Equal((ApplicationState.Back, backAt), (result.State, result.BackMs));
    }

    [Theory]
    [InlineData(2900, 2900, 0)]
    [InlineData(100, 5000, 0)]
    [InlineData(20, 20, 0.5)]
    public void A_command_that_always_fails_counts_although_it_is_rare_or_often_failed(int period, int newPeriod, double usualFailures)
    {
        var failing = s_one with { Period = period, NewPeriod = newPeriod, UsualFailures = usualFailures, FailsUntil = int.MaxValue };

        Assert.Equal(ApplicationState.PartlyBack, new SimulatedFreeze(failing).Result.State);
    }

    [Fact]
    public void Usual_errors_do_not_count_when_the_successes_of_another_application_end()
    {
        var drill = new SimulatedFreeze(s_one with { UsualFailures = 1 }, s_one with { Name = "job", Period = 10, BackAt = null });

        Assert.Equal(["shop Back", "job Unknown"], drill.Results.Select(result => $"{result.Name} {result.State}"));
    }

    [Theory]
    [InlineData(10, 1, 300)]
    [InlineData(20, 1, 300)]
    [InlineData(5, 2, 300)]
    [InlineData(5, 1, 3300)]
    public void One_hanging_instance_among_many_that_look_alike_is_found(int count, int newPool, int retryDelay)
    {
        SimulatedInstance[] fleet =
            [s_one.Hanging() with { RetryDelay = retryDelay }, .. Enumerable.Repeat(s_one with { NewPool = newPool }, count - 1)];

        Assert.Equal(ApplicationState.PartlyBack, new SimulatedFreeze(fleet).Result.State);
    }

    [Fact]
    public void An_application_that_does_a_fraction_of_its_work_is_unknown() =>
        Assert.Equal(ApplicationState.Unknown, new SimulatedFreeze(s_one with { NewPeriod = 400 }).Result.State);

    [Fact]
    public void A_late_instance_counts_towards_the_gap_although_another_is_unknown()
    {
        var drill = new SimulatedFreeze(s_one with { BackAt = 18_000 }, s_one with { BackAt = null });

        var result = new WitnessReport { Applications = drill.Results }.AddTo(new() { Name = "", Status = default, Detail = "" });

        Assert.Equal((ApplicationState.Unknown, 18_000), (drill.Result.State, result.ApplicationGapMs));
    }

    private static DrillBudget Budget => new() { ApplicationGap = TimeSpan.FromSeconds(14) };

    private static string Describe(int seed, ApplicationResult result, SimulatedInstance[] fleet) =>
        $"seed {seed}: {result.Detail}\n{string.Join<SimulatedInstance>('\n', fleet)}";

    /// <summary>Returns healthy instances, and whether names or stable addresses tell them apart.</summary>
    private static (SimulatedInstance[] Fleet, bool HasIdentities) RandomFleet(Random random, bool poolsMayChange)
    {
        T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];

        var (hasNames, hasHosts, changesHosts) = (Pick(true, false), Pick(true, false), Pick(true, false, false));
        var hasIdentities = hasNames || (hasHosts && !changesHosts);
        var command = Pick("set", "get", "evalsha", "blpop", "subscribe");
        var waits = command is "blpop" or "subscribe";
        var (period, pool) = (Pick(10, 50, 100), waits ? 1 : Pick(1, 1, 2, 6));
        var pings = !waits && pool == 1 && random.Next(3) == 0;
        var changesPool = !waits && !pings && (poolsMayChange || hasIdentities);

        SimulatedInstance Instance(int number) => new()
        {
            Name = hasNames ? $"shop-{number}" : "shop",
            Host = hasHosts ? $"10.0.0.{number}" : "10.0.0.7",
            NewHost = changesHosts ? $"10.9.0.{(hasHosts ? number : 7)}" : null,
            Command = command,
            Period = hasIdentities ? Pick(10, 100, 1000) : period,
            Pool = pool,
            NewPool = changesPool ? random.Next(1, 9) : null,
            RegrowsAt = changesPool ? Pick(int.MaxValue, random.Next(12_000, 20_000)) : int.MaxValue,
            Pings = pings,
            BackAt = random.Next(SimulatedFreeze.PromotedAt, 9000),
        };

        return ([.. Enumerable.Range(0, Pick(1, 2, 3, 5, 10)).Select(Instance)], hasIdentities);
    }

    private static SimulatedInstance RandomlyBroken(SimulatedInstance instance, Random random) => random.Next(4) switch
    {
        0 => instance with { BackAt = null },
        1 => instance with { BackAt = random.Next(10_000, 25_000) },
        2 when instance.Command != "subscribe" => instance with { FailsUntil = int.MaxValue },
        _ => instance.Hanging(),
    };
}
