using Pulumi;

namespace RedisInfra.Components;

/// <summary>The child <c>NAME-record</c>, which holds a deployment's drill history, a managed service's route, and the secrets of a takeover.</summary>
/// <remarks>It is in Pulumi's state, because a managed service has no place for it, and a cluster may be out of reach.</remarks>
internal sealed class ComponentRecord(Redis redis)
{
    private readonly StoredOutputs _stored = new(
        redis.Engine, "Record", redis.GetResourceName(), redis, ["route", "drills", "drilledRevision", "secrets"], "the drills may run again");

    private string? _route;

    /// <summary>The secrets that this update uses instead of generated ones. They are stored for as long as any of them is in use.</summary>
    public SecretReuse? Secrets { private get; set; }

    /// <summary>
    /// Registers a child that waits for the verification, so that <c>DependsOn</c> does too. Through that child, the
    /// <see cref="DeletionGuard"/> also keeps the record from being deleted.
    /// </summary>
    public Resource RegisterMarker(Task verified) => ReadyMarker.Register(_stored, ReadyMarker.NothingUntil(verified));

    /// <summary>Returns null if no update of this release has finished.</summary>
    public async Task<DrillHistory?> ReadDrillsAsync() =>
        await _stored.Last is [_, { } json, ..] ? DrillHistory.FromJson(json) : null;

    /// <summary>Returns the revision that passed its drills, from where an earlier release stored it.</summary>
    public async Task<DrillHistory?> ReadReleasedDrillsAsync(DeploymentRevision revision)
    {
        var ofService = await _stored.Last is [_, _, var stored, ..] ? stored : null;
        var ofNodes = redis.Checked?.Update.Previous?.Record.DrilledRevision;
        return (ofService ?? ofNodes) is { } drilled ? new(revision.FromReleasedRecord(drilled)) : null;
    }

    /// <summary>Returns null unless the last update used secrets that the deployment had before a takeover.</summary>
    public async Task<DeployedSecrets?> ReadSecretsAsync() =>
        await _stored.Last is [.., { } json] ? DeployedSecrets.FromJson(redis.GetResourceName(), json) : null;

    /// <summary>Notes the hash of a service's address and network settings. Returns whether the last update had another.</summary>
    public async Task<bool> ChangeRouteAsync(string route) => (_route = route) != (await _stored.Last).FirstOrDefault();

    /// <summary>Stores the result of an update that has succeeded. It is secret, because the revision hashes secret settings.</summary>
    public void Save(DrillHistory drills)
    {
        var secrets = Secrets is { HasKeptAny: true } ? Output.CreateSecret(Secrets.Deployed.ToJson()) : null;
        _stored.Save(_route, Output.CreateSecret(drills.ToJson()), null, secrets);
    }
}
