using RedisInfra.Topology;

namespace RedisInfra.Operations.Tests;

/// <summary>A record's hashes do not let its reader test guesses of a secret directive, and still show what an update changes.</summary>
public sealed class RecordKeyTests : IDisposable
{
    private readonly PreflightRig _rig = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task No_plain_hash_of_a_secret_is_stored_by_a_finished_or_an_unfinished_update(bool hasAuth)
    {
        _rig.WriteOperatorPassword("generated");
        var (first, second) = (Plan("Ex", hasAuth), Plan("Kx", hasAuth, replicas: 2));

        await _rig.Deploy(first);
        await _rig.Begin(second);

        var text = await File.ReadAllTextAsync(_rig.RecordFile);
        Assert.Contains("\"pending\"", text, StringComparison.Ordinal);
        Assert.DoesNotContain(HashesOf(first).Concat(HashesOf(second)).Append("generated"), hash => text.Contains(hash, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_a_real_change_is_predicted_from_a_keyed_or_an_earlier_record(bool isEarlierRecord)
    {
        _rig.WriteOperatorPassword("generated");
        await _rig.Deploy(Plan("Ex"));
        if (isEarlierRecord)
            await new LocalAccess(_rig.Root).UpdateRecordAsync(record => record! with { Applied = Plan("Ex").ToSpec() });

        Assert.Equal([NodeOperationKind.Repair], await Predict(Plan("Ex")));
        Assert.Equal([NodeOperationKind.Update], await Predict(Plan("Kx")));

        await _rig.Begin(Plan("Kx"));
        var text = await File.ReadAllTextAsync(_rig.RecordFile);
        Assert.DoesNotContain(HashesOf(Plan("Ex")), hash => text.Contains(hash, StringComparison.Ordinal));
        Assert.Equal([NodeOperationKind.Repair], await Predict(Plan("Ex")));
    }

    [Fact]
    public async Task An_unfinished_rotation_that_replaced_the_key_shows_no_change_and_stays_pending_during_its_revert()
    {
        _rig.WriteOperatorPassword("first");
        await _rig.Deploy(Plan("Ex"));
        await _rig.Begin(Plan("Ex", rotation: 1));
        _rig.WriteOperatorPassword("second");

        Assert.Equal([NodeOperationKind.Repair], await Predict(Plan("Ex")));
        await _rig.Begin(Plan("Ex"));
        Assert.Equal(1, (await new LocalAccess(_rig.Root).ReadRecordAsync())!.Pending!.Rotations["auth.rotation"]);
    }

    [Fact]
    public async Task A_finished_rotation_keys_the_record_with_the_new_password()
    {
        _rig.WriteOperatorPassword("first");
        await _rig.Deploy(Plan("Ex"));
        var rotation = await _rig.Begin(Plan("Ex", rotation: 1));
        _rig.WriteOperatorPassword("second");
        await rotation.FinishAsync(new(), isApplied: true);

        Assert.Equal([NodeOperationKind.Update], await Predict(Plan("Kx", rotation: 1)));
    }

    public void Dispose() => _rig.Dispose();

    private static IEnumerable<string> HashesOf(PlannedDeployment planned)
    {
        var spec = planned.ToSpec();
        return spec.Directives.Values.Concat(spec.Nodes.Select(node => node.Revision!.Update)).Append(spec.Fingerprint).Where(hash => hash.Length > 0);
    }

    private PlannedDeployment Plan(string secret, bool hasAuth = true, int replicas = 1, int rotation = 0)
    {
        var settings = new RedisSettings { Auth = new() { Enabled = hasAuth, Rotation = rotation } };
        settings = settings with { Directives = settings.Directives.Entries.Add("notify-keyspace-events", secret) };
        return _rig.Plan(new ReplicationTopology { Replicas = replicas }, settings) with { RevisionOf = node => new(Digest.Of(node.Configuration)) };
    }

    private async Task<NodeOperationKind[]> Predict(PlannedDeployment next)
    {
        var update = (await _rig.Check(next)).Updates.Single();
        var (stored, planned) = update.Align(update.Previous!.Applied);
        return [.. NodeOperationPredictor.Predict(stored, planned, startsEmpty: false).Select(operation => operation.Kind).Distinct()];
    }
}
