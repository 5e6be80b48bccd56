using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>Which changes the preflight allows, refuses or asks consent for.</summary>
public sealed class PreflightTests : IDisposable
{
    private readonly PreflightRig _rig = new();

    [Theory]
    [InlineData("tls", 0, null, 1, null)]
    [InlineData("tls", 2, null, 1, null)]
    [InlineData("tls", 0, null, 2, "rotation-skipped")]
    [InlineData("tls", 2, null, 0, "rotation-skipped")]
    [InlineData("tls", 0, 1, 2, "rotation-unfinished")]
    [InlineData("tls", 1, 2, 0, "rotation-unfinished")]
    [InlineData("tls", 0, 1, 1, null)]
    [InlineData("tls", 0, 1, 0, null)]
    [InlineData("auth", 0, null, 1, null)]
    [InlineData("auth", 0, null, 2, "rotation-skipped")]
    [InlineData("auth", 3, null, 0, "rotation-behind")]
    [InlineData("auth", 3, null, 2, "rotation-behind")]
    [InlineData("auth", 0, 1, 2, "rotation-unfinished")]
    [InlineData("auth", 0, 1, 0, null)]
    public async Task A_rotation_may_be_finished_or_reverted_but_not_skipped(string secret, int applied, int? begun, int next, string? code)
    {
        PlannedDeployment Rotated(int number) => _rig.Plan(settings: secret == "tls"
            ? new() { Tls = new() { Enabled = true, Rotation = number } }
            : new() { Auth = new() { Rotation = number } });
        await _rig.Deploy(Rotated(applied));
        if (begun is { } number)
            await _rig.Begin(Rotated(number));

        var result = await _rig.Check(Rotated(next));

        Assert.Equal(code is null ? [] : [($"cache.{secret}.rotation", code)], result.Errors.Select(error => (error.Path, error.Code!)));
    }

    [Theory]
    [InlineData(0, 1, null)]
    [InlineData(1, 0, null)]
    [InlineData(0, 2, "auth.users.shop.rotation")]
    [InlineData(1, 1, "auth.users.shop.rotation")]
    [InlineData(2, 0, "auth.rotation")]
    public async Task A_users_password_may_not_skip_a_generation(int all, int own, string? path)
    {
        PlannedDeployment Rotated(int ofAll, int ofUser) => _rig.Plan(
            settings: new() { Auth = new() { Rotation = ofAll, Users = new AuthSettings().Users.Entries.Add("shop", new() { Keys = ["*"], Rotation = ofUser }) } });
        await _rig.Deploy(Rotated(0, 0));

        var result = await _rig.Check(Rotated(all, own));

        Assert.Equal(path is null ? [] : [($"cache.{path}", "rotation-skipped")], result.Errors.Select(error => (error.Path, error.Code!)));
    }

    [Theory]
    [InlineData(0, 0, 0, true)]
    [InlineData(0, 2, 0, true)]
    [InlineData(1, 1, 0, false)]
    [InlineData(1, 1, 1, false)]
    [InlineData(1, 1, 2, true)]
    public async Task A_removed_user_does_not_get_one_of_its_passwords_again(int all, int before, int again, bool isAllowed)
    {
        PlannedDeployment With(int? own) => _rig.Plan(settings: new()
        {
            Auth = new() { Rotation = all, Users = own is { } number ? new AuthSettings().Users.Entries.Add("shop", new() { Keys = ["*"], Rotation = number }) : new AuthSettings().Users },
        });
        await _rig.Deploy(With(before));
        await _rig.Deploy(With(null));
        await _rig.Deploy(With(null));

        var result = await _rig.Check(With(again));

        Assert.Equal(isAllowed ? [] : [("cache.auth.users.shop.rotation", "rotation-behind")], result.Errors.Select(error => (error.Path, error.Code!)));
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 1000)]
    public async Task An_empty_shard_replaces_the_recorded_count_only_if_clients_emptied_it(int day, long expected)
    {
        _rig.Keys = PreflightRig.Census(1000);
        await _rig.Deploy(_rig.Plan());
        _rig.Keys = PreflightRig.Census(0, day);

        Assert.Equal(expected, (await _rig.Begin(_rig.Plan())).Expected!.Keys);
    }

    [Theory]
    [InlineData(3, true, false, "move-target-down")]
    [InlineData(3, true, true, null)]
    [InlineData(3, false, false, null)]
    [InlineData(4, true, false, null)]
    public async Task A_scale_out_cannot_be_reverted_while_the_target_of_a_moving_slot_is_down(int shards, bool movesSlot, bool targetAnswers, string? code)
    {
        await _rig.Deploy(_rig.Plan(new ClusterTopology { Shards = 3 }));
        await _rig.Begin(_rig.Plan(new ClusterTopology { Shards = 4 }));
        _rig.Keys = PreflightRig.Census(0) with
        {
            Planned = 4,
            Shards = Enumerable.Range(0, targetAnswers ? 4 : 3).ToImmutableSortedDictionary(
                shard => shard, shard => new KeyCount { Node = "", IsPrimary = true, MovesSlots = movesSlot && shard == 0 }),
        };

        var result = await _rig.Check(_rig.Plan(new ClusterTopology { Shards = shards }));

        Assert.Equal(code is null ? [] : [("cache.topology.shards", code)], result.Errors.Select(error => (error.Path, error.Code!)));
    }

    [Fact]
    public async Task Consent_is_valid_for_its_retry_but_not_for_the_same_change_later()
    {
        var (standalone, cluster) = (_rig.Plan(), _rig.Plan(new ClusterTopology()));
        await _rig.Deploy(standalone);
        var first = await Confirm(cluster);
        await _rig.Begin(cluster);
        await _rig.Deploy(cluster);
        await Confirm(standalone);
        await _rig.Deploy(standalone);

        _rig.Consent = first;

        Assert.StartsWith("standalone-to-cluster-", first, StringComparison.Ordinal);
        Assert.Single((await _rig.Check(cluster)).Unconfirmed);
    }

    [Fact]
    public async Task Reverting_an_unfinished_replacement_needs_no_consent()
    {
        await _rig.Deploy(_rig.Plan());
        await Confirm(_rig.Plan(new ClusterTopology()));
        await (await _rig.Begin(_rig.Plan(new ClusterTopology()))).FinishAsync(new(), isApplied: false);
        _rig.Consent = null;

        await _rig.Deploy(_rig.Plan());

        Assert.Null((await new LocalAccess(_rig.Root).ReadRecordAsync())!.Pending);
    }

    [Fact]
    public async Task Consent_to_one_key_loss_does_not_accept_the_next()
    {
        _rig.Keys = PreflightRig.Census(10);
        await _rig.Deploy(_rig.Plan());
        var lost = new DeploymentReport
        {
            Census = _rig.Keys = PreflightRig.Census(0, day: 2),
            Checks = [new(KeyLoss.Name, VerificationStatus.Failed, "lost")],
        };
        var update = await _rig.Begin(_rig.Plan());
        await update.FinishAsync(lost, isApplied: false);

        _rig.Consent = update.KeyLossIn(lost)!.Token;
        Assert.True((await _rig.Check(_rig.Plan())).Updates.Single().AcceptsLoss);
        await _rig.Deploy(_rig.Plan());

        var later = await _rig.Check(_rig.Plan());
        Assert.False(later.Updates.Single().AcceptsLoss);
        Assert.EndsWith("[confirmation-unused]", later.Advice.Single().Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_node_is_queried_if_the_engine_changes_nothing()
    {
        await _rig.Deploy(_rig.Plan());

        await _rig.Check(_rig.Plan(), readsNodes: false);
        Assert.Empty(_rig.Counted);

        await _rig.Check(_rig.Plan());
        Assert.Single(_rig.Counted);
    }

    [Fact]
    public async Task A_removal_and_another_platform_need_consent_although_the_stack_has_no_outputs()
    {
        _rig.Memory = new([], []);
        await _rig.Deploy(_rig.Plan());

        Assert.StartsWith("remove-", await Confirm(next: null), StringComparison.Ordinal);
        Assert.StartsWith(
            "local-to-kubernetes-",
            await Confirm(_rig.Plan() with { Platform = "kubernetes", Access = null }),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_component_beside_the_stack_file_is_not_taken_for_a_removed_deployment()
    {
        _rig.Memory = new([], []);
        await _rig.Deploy(_rig.Plan() with { Arguments = ImmutableSortedDictionary<string, string>.Empty });

        Assert.Empty((await _rig.Check(next: null)).Unconfirmed);
    }

    [Fact]
    public async Task A_renamed_project_is_guarded_and_takes_the_record_only_after_its_update()
    {
        await _rig.Deploy(_rig.Plan());
        var record = await File.ReadAllTextAsync(_rig.RecordFile);
        _rig.Project = "renamed";

        Assert.Single((await _rig.Check(_rig.Plan(new ClusterTopology()))).Unconfirmed);
        var update = await _rig.Begin(_rig.Plan(new ReplicationTopology()));
        Assert.Equal(record, await File.ReadAllTextAsync(_rig.RecordFile));

        await update.FinishAsync(new(), isApplied: true);
        Assert.Equal("renamed", (await new LocalAccess(_rig.Root).ReadRecordAsync())!.Owner.Project);
    }

    [Fact]
    public async Task A_daemon_that_does_not_answer_does_not_make_the_deployment_missing()
    {
        var planned = _rig.Plan() with { Platform = "docker", Access = new DockerAccess("false", "test", "cache") };
        var nodes = planned.Plan.Nodes.Select(node => RunningNode.Of(node, new() { Crash = $"false kill test-{node.Name}", Restart = "false" }));
        _rig.Memory = new(
            [new() { Name = "cache", Topology = "standalone", Platform = "docker", Shape = planned.Plan.Shape, Nodes = [.. nodes] }],
            []);

        var result = await _rig.Check(_rig.Plan(new ClusterTopology()) with { Platform = "docker", Access = planned.Access });

        Assert.Single(result.Unconfirmed);
        Assert.EndsWith("[record-unreachable]", Assert.Single(_rig.Warnings), StringComparison.Ordinal);
        Assert.Equal(
            "record-unreachable",
            (await Assert.ThrowsAsync<CommandException>(() => planned.Access.UpdateRecordAsync(record => record))).Code);
    }

    [Theory]
    [InlineData(4, 4)]
    [InlineData(3, 3)]
    public async Task The_shards_that_an_unfinished_update_started_are_counted(int answering, int counted)
    {
        await _rig.Deploy(_rig.Plan(new ClusterTopology { Shards = 3 }));
        await _rig.Begin(_rig.Plan(new ClusterTopology { Shards = 4 }));
        _rig.Keys = Shards(answering) with { Planned = 4 };

        await _rig.Check(_rig.Plan(new ClusterTopology { Shards = 3 }));

        Assert.Equal(counted, _rig.Counted[^1].Shape.Primaries);
    }

    [Fact]
    public void A_count_of_fewer_shards_does_not_replace_the_recorded_one()
    {
        Assert.Equal(4, KeyCounts.Renew(Shards(4), Shards(3))!.Planned);
        Assert.Equal(4, KeyCounts.Renew(Shards(3), Shards(4))!.Planned);
    }

    [Fact]
    public void Docker_refuses_to_drop_the_shards_of_an_unfinished_update_together_with_its_tls_and_names_the_way_out()
    {
        DeploymentSpec Cluster(int shards, bool tls) =>
            _rig.Plan(new ClusterTopology { Shards = shards }).ToSpec() with { Platform = "docker", Tls = tls };
        var docker = new DockerAccess("false", "test", "cache");
        var previous = new PreviousDeployment(
            new() { Id = "id", Owner = new("pulumi", "project", "test"), Applied = Cluster(3, tls: false), Pending = Cluster(4, tls: true) },
            docker);

        var error = Assert.Single(new DockerChangeRules(PublishesPorts: false).Validate(previous, Cluster(3, tls: false)));

        Assert.Equal("shard-removal-with-transport-change", error.Code);
        Assert.Contains(docker.RemoveRecordCommand, error.Message, StringComparison.Ordinal);
        Assert.Empty(new DockerChangeRules(PublishesPorts: false).Validate(previous, Cluster(4, tls: false)));
    }

    [Fact]
    public async Task One_token_confirms_all_losses_of_an_update_and_no_other_update()
    {
        var cache = PreflightRig.Settings with { Memory = new() { Policy = EvictionPolicy.AllKeysLru } };
        await _rig.Deploy(_rig.Plan(new ClusterTopology { Shards = 5 }, cache));
        cache = cache with { Persistence = new() { Mode = PersistenceMode.None } };
        var next = _rig.Plan(new ClusterTopology { Shards = 4 }, cache);

        var confirmation = Assert.Single((await _rig.Check(next)).Unconfirmed);
        MessageAssert.Contains("persistence.mode ... topology.shards", confirmation.Consequence);

        _rig.Consent = confirmation.Token;
        Assert.True(await _rig.Check(next) is { Errors: [], Unconfirmed: [], Advice: [] });
        Assert.Single((await _rig.Check(_rig.Plan(new ClusterTopology { Shards = 3 }, cache))).Unconfirmed);
    }

    [Theory]
    [InlineData(10, 0)]
    [InlineData(90, 1)]
    public async Task Removing_a_shard_of_a_cache_needs_consent_only_if_keys_are_evicted(int mebibytes, int confirmations)
    {
        var limit = MemorySize.Mebibytes(100);
        var cache = PreflightRig.Settings with { Memory = new() { Policy = EvictionPolicy.AllKeysLru, Limit = MemorySize.Mebibytes(1024), MaxMemory = limit } };
        await _rig.Deploy(_rig.Plan(new ClusterTopology { Shards = 4 }, cache));
        var shard = new KeyCount { Node = "node", Keys = 1, Memory = MemorySize.Mebibytes(mebibytes).Bytes, MaxMemory = limit.Bytes };
        _rig.Keys = PreflightRig.Census(1) with { Planned = 4, Shards = Enumerable.Range(0, 4).ToImmutableSortedDictionary(index => index, _ => shard) };

        var result = await _rig.Check(_rig.Plan(new ClusterTopology { Shards = 3 }, cache));

        Assert.Equal((0, confirmations), (result.Errors.Length, result.Unconfirmed.Length));
    }

    [Fact]
    public async Task The_record_of_a_destroyed_deployment_is_ignored()
    {
        _rig.Keys = PreflightRig.Census(10);
        await _rig.Deploy(_rig.Plan());
        Directory.Delete(Path.Combine(_rig.Root, "bin"));

        var update = await _rig.Begin(_rig.Plan(new ClusterTopology()));

        Assert.Null(update.Expected);
    }

    [Theory]
    [InlineData("", "record-damaged")]
    [InlineData("null", "record-damaged")]
    [InlineData("[]", "record-damaged")]
    [InlineData("""{"format":"1"}""", "record-damaged")]
    [InlineData("""{"format":1}""", "record-damaged")]
    [InlineData("""{"format":1,"id":"a","owner":null,"applied":null}""", "record-damaged")]
    [InlineData("""{"format":2,"anything":"else"}""", "record-too-new")]
    public async Task An_unreadable_record_is_refused_with_the_command_that_removes_it(string text, string code)
    {
        await _rig.Deploy(_rig.Plan());
        await File.WriteAllTextAsync(_rig.RecordFile, text);

        var error = Assert.Single((await _rig.Check(_rig.Plan())).Errors).Describe();

        Assert.Contains($"rm '{_rig.RecordFile}'", error, StringComparison.Ordinal);
        Assert.EndsWith($"[{code}]", error, StringComparison.Ordinal);
        Assert.Equal(text, await File.ReadAllTextAsync(_rig.RecordFile));
    }

    [Fact]
    public async Task A_record_holds_no_directive_or_module_argument()
    {
        const string Secret = "hunter2-hunter2";
        var settings = PreflightRig.Settings with
        {
            Modules = [$"/module.so {Secret}"],
            Directives = PreflightRig.Settings.Directives.Entries.Add("syslog-ident", Secret),
        };

        await _rig.Deploy(_rig.Plan(settings: settings));

        Assert.DoesNotContain(Secret, await File.ReadAllTextAsync(_rig.RecordFile), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_record_that_cannot_be_written_only_causes_a_warning()
    {
        await _rig.Deploy(_rig.Plan());
        Directory.CreateDirectory($"{_rig.RecordFile}.new");

        await _rig.Begin(_rig.Plan(new ReplicationTopology()));

        Assert.EndsWith("[record-not-written]", Assert.Single(_rig.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_update_keeps_the_nodes_that_a_drill_noted()
    {
        var access = new LocalAccess(_rig.Root);
        await _rig.Deploy(_rig.Plan());
        var update = await _rig.Begin(_rig.Plan());

        await access.UpdateRecordAsync(record => record! with { DisturbedNodes = ["cache-node-0"] });
        await update.FinishAsync(new(), isApplied: true);

        Assert.Equal("cache-node-0", Assert.Single((await access.ReadRecordAsync())!.DisturbedNodes));
    }

    [Fact]
    public async Task A_managed_service_needs_consent_to_be_removed_or_to_change_its_platform()
    {
        var service = new RunningDeployment
        {
            Name = "cache",
            Topology = "standalone",
            Platform = "azure",
            Shape = _rig.Plan().Plan.Shape,
            Nodes = [],
            Service = new(),
        };
        _rig.Memory = new([service], ImmutableDictionary<string, ImmutableDictionary<string, string>>.Empty);

        Assert.StartsWith("remove-", await Confirm(next: null), StringComparison.Ordinal);
        Assert.Empty((await _rig.Check(next: null)).Unconfirmed);
        Assert.StartsWith("azure-to-local-", await Confirm(_rig.Plan()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("aof", 1)]
    [InlineData("none", 0)]
    public async Task Turning_off_the_persistence_of_a_managed_service_needs_consent(string deployed, int confirmations)
    {
        var planned = _rig.Plan(settings: PreflightRig.Settings with { Persistence = new() { Mode = PersistenceMode.None } });
        var service = new RunningDeployment
        {
            Name = "cache",
            Topology = "standalone",
            Platform = "azure",
            Shape = planned.Plan.Shape,
            Nodes = [],
            Service = new(),
        };
        _rig.Memory = new(
            [service],
            ImmutableDictionary<string, ImmutableDictionary<string, string>>.Empty.Add(
                "cache",
                ImmutableDictionary<string, string>.Empty.Add("persistence.mode", deployed)));

        var result = await _rig.Check(planned with { Platform = "azure", Access = null, Plan = planned.Plan with { Nodes = [] } });

        Assert.Equal(confirmations, result.Unconfirmed.Length);
    }

    [Theory]
    [InlineData("standalone")]
    [InlineData("sentinel")]
    [InlineData("cluster")]
    public void The_nodes_files_give_the_nodes_of_the_plan(string kind)
    {
        var planned = _rig.Plan(
            ((RedisTopology[])[new StandaloneTopology(), new SentinelTopology(), new ClusterTopology()]).Single(topology => topology.Kind == kind));
        var files = planned.Plan.Nodes.ToDictionary(node => $"{node.Name}/conf/node.env", node => node.Facts);
        files["form/conf/deployment.env"] = planned.Plan.Facts;

        var spec = new DeployedFiles(files).ToSpec("cache", "local")!;

        Assert.Equal(planned.ToSpec().Nodes.AsEnumerable(), spec.Nodes);
        Assert.Equal((kind, planned.Plan.Shape.Primaries), (spec.Topology, spec.Shape.Primaries));
    }

    public void Dispose() => _rig.Dispose();

    private static KeyCensus Shards(int count) =>
        PreflightRig.Census(1) with
        {
            Planned = count,
            Shards = Enumerable.Range(0, count).ToImmutableSortedDictionary(shard => shard, _ => PreflightRig.Census(1).Shards[0]),
        };

    private async Task<string> Confirm(PlannedDeployment? next) => _rig.Consent = Assert.Single((await _rig.Check(next)).Unconfirmed).Token;
}
