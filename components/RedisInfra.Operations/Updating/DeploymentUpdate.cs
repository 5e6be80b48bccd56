using System.Collections.Immutable;
using System.Security.Cryptography;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>One deployment's part of an update that passed the preflight. It keeps the record current while the update runs. A preview must not call its methods.</summary>
/// <param name="access">Null if there is no record to write.</param>
/// <param name="previous">Null for a new deployment.</param>
internal sealed class DeploymentUpdate(PreflightRequest request, DeploymentSpec next, PlatformAccess? access, PreviousDeployment? previous)
{
    private readonly string _newId = RandomNumberGenerator.GetHexString(16, lowercase: true);
    private readonly DateTimeOffset _beganAt = TimeProvider.System.GetUtcNow();

    public string Name => next.Name;

    public DeploymentSpec Next => next;

    public PreviousDeployment? Previous => previous;

    /// <summary>Where the record is stored. On a new cluster that is known only after the resources exist. Null for no record.</summary>
    public PlatformAccess? Access { get; set; } = access;

    /// <inheritdoc cref="PlannedDeployment.Rules"/>
    public PlatformChangeRules Rules { get; init; } = new();

    /// <inheritdoc cref="PlannedDeployment.Found"/>
    public DeployedServer Found { get; init; } = DeployedServer.None;

    /// <summary>The key of the previous record's hashes. Null if it is not known.</summary>
    public RecordKey? Key { get; init; }

    /// <summary>What the previous deployment's clients log in with. Null for a new deployment, and under the embedded engine.</summary>
    public DeployedAccess? Deployed { get; set; }

    /// <summary>Whether the planned settings are those of the last update that finished.</summary>
    public bool KeepsAppliedSettings => previous is not null && Align(previous.Applied) is var (applied, planned) && applied.Fingerprint == planned.Fingerprint;

    /// <summary>Whether the planned place has neither the deployment that the last update left there, nor its data.</summary>
    public bool IsLost => previous is { IsMissing: true } && previous.Access?.Location == Access?.Location;

    /// <summary>Whether the update keeps none of the existing data nodes.</summary>
    public bool StartsEmpty { get; } = ReplacesAllDataNodes(request.Owner, previous, next);

    /// <summary>Whether the deployment is new, or some of its nodes may have other settings than this update's.</summary>
    public bool ChangesSettings => previous is not { IsMissing: false, Record.Pending: null } || !KeepsAppliedSettings;

    /// <summary>Whether the record has the hashes to show that the last update finished with these settings.</summary>
    public bool RepeatsLastUpdate => !ChangesSettings && Align(previous!.Applied).Stored.KeyId != RecordKey.None;

    /// <summary>The user's consent for this deployment, if any.</summary>
    public string? Consent => request.Confirmed.GetValueOrDefault(Name);

    public Adoption Adoption { get; set; }

    /// <summary>False once the platform's review has found that all planned resources exist.</summary>
    public bool MayCreateResources { get; set; } = true;

    /// <summary>Set once all resources are applied, on platforms whose record has <see cref="DeploymentRecord.Admitted"/>.</summary>
    public ImmutableSortedDictionary<string, AdmittedObject>? Admitted { get; set; }

    /// <summary>The previous record's <see cref="DeploymentRecord.Admitted"/>, as far as it still describes the platform.</summary>
    public Dictionary<string, AdmittedObject> AdmittedBefore { get; set; } = [];

    /// <summary>Whether the platform reviews the planned resources first, and then calls <see cref="BeginAsync"/> itself.</summary>
    public bool BeginsAfterReview => OfPlatform is not null;

    /// <summary>Whether the engine left out resources that needed a change.</summary>
    public bool IsPartial { get; set; }

    /// <summary>The preflight's key counts of the nodes that this update replaces. Null unless it starts empty and those nodes answered.</summary>
    public KeyCensus? ReplacedKeys { get; set; }

    /// <summary>The key counts just before this update; null if they were not taken.</summary>
    public KeyCensus? Before { get; private set; }

    /// <summary>The key counts that must still be there. After <see cref="FinishAsync"/> they are those for the next update.</summary>
    public KeyCensus? Expected { get; private set; }

    /// <summary>Whether the user accepts the loss of keys in earlier updates. A loss during this update still fails it.</summary>
    public bool AcceptsLoss { get; private set; }

    /// <summary>Null unless the platform's guards have decided on changes of their own.</summary>
    public IPlatformUpdate? OfPlatform { get; set; }

    private bool? IsCreatingAtEnd => Admitted is null ? null : false;

    public void Expect(KeyCensus? recorded, KeyCensus? before, bool acceptsLoss)
    {
        Expected = KeyCounts.Renew(recorded, before);
        Before = before;
        AcceptsLoss = acceptsLoss;

        // A node that is removed now may start empty when it is added again.
        if (Expected?.Nodes.Except(next.DataNodes.Select(node => node.Name)) is { IsEmpty: false } removed)
            Expected = Expected.WithoutStartsOf(removed);
    }

    /// <summary>Returns settings from the record, and the planned settings, in a form in which their hashes can be compared.</summary>
    public (DeploymentSpec Stored, DeploymentSpec Planned) Align(DeploymentSpec stored) => RecordKey.Align(stored, next, Key);

    /// <summary>Records the update as pending, so that the next update can tell if this one did not finish. Then prepares the platform.</summary>
    /// <exception cref="CommandException">The platform refuses a change.</exception>
    public async Task BeginAsync()
    {
        await RecordBeginningAsync();
        try
        {
            await (OfPlatform?.PrepareAsync(message => request.Warn($"{Name}: {message}")) ?? Task.CompletedTask);
        }
        catch (CommandException e)
        {
            throw CommandException.Failed($"{Name}: {e.Message}");
        }
    }

    /// <summary>The first step of <see cref="BeginAsync"/>. It writes nothing while the platform has no such deployment.</summary>
    public async Task RecordBeginningAsync()
    {
        if (previous is not { IsReadOnly: false })
            return;
        bool? isCreating = BeginsAfterReview ? MayCreateResources || Adoption != Adoption.None : null;
        await SaveAsync(previous.Access, Unfinished(previous.Record) with { Keys = Expected ?? previous.Record.Keys, IsCreating = isCreating });
    }

    /// <summary>Records that the engine has applied the settings and has deleted the nodes that they no longer have.</summary>
    public async Task MarkAppliedAsync() => await SaveAsync(Access, await AppliedAsync());

    /// <summary>Records the result of the verification.</summary>
    /// <param name="report">Null if the deployment was not verified.</param>
    /// <param name="isApplied">False if some nodes may still have the previous settings, or the engine keeps the previous nodes.</param>
    public async Task FinishAsync(DeploymentReport? report, bool isApplied)
    {
        if (report is null || (report.Census is not null && !HasLostKeys(report)))
            Expected = report?.Census;
        if (isApplied || previous is null || previous.IsMissing)
            await SaveAsync(Access, await AppliedAsync());
        else if (!StartsEmpty)
            await SaveAsync(Access, Unfinished(previous.Record) with { Keys = Expected, IsCreating = IsCreatingAtEnd });
    }

    /// <summary>Returns the consent that would accept the lost keys in this report, or null if none were lost.</summary>
    public Confirmation? KeyLossIn(DeploymentReport? report) =>
        report is not null && HasLostKeys(report) && Expected is not null ? Confirmation.OfKeyLoss(Name, Expected) : null;

    private static bool ReplacesAllDataNodes(RecordOwner owner, PreviousDeployment? previous, DeploymentSpec next)
    {
        if (previous is null || previous.IsMissing)
            return false;
        if (previous.IsElsewhere)
            return true;
        if (previous.Applied.SharesDataWith(next))
            return false;

        // Pulumi keeps the nodes in its outputs until an update succeeds, so a revert finds those too.
        var revertsToRemembered = owner.Engine == RecordOwner.Pulumi
            && previous.Remembered is { } remembered
            && DeploymentSpec.Of(remembered).SharesDataWith(next);
        return !revertsToRemembered;
    }

    private static bool HasLostKeys(DeploymentReport report) => report.Failures.Any(failure => failure.Name == KeyLoss.Name);

    // A revert leaves the unfinished settings in the record, because some nodes may still have them.
    // A partial update is pending even with the same fingerprint, which does not cover a password that the user chose.
    private DeploymentRecord Unfinished(DeploymentRecord record)
    {
        var pending = KeepsAppliedSettings && !(IsPartial && record.Pending is null) ? record.Pending : next;
        return record with
        {
            Applied = Protect(record.Applied, Key),
            Pending = pending is null ? null : Protect(pending, Key),

            // Pulumi's state may get other inputs, which an ignored field would keep after a revert.
            Admitted = null,
        };
    }

    private async Task<DeploymentRecord> AppliedAsync()
    {
        // A rotation or a new state changes the operator's password, and the next update must find the key.
        var keepsKey = Key is not null && previous is { Remembered: not null, Record.Pending: null } && KeepsAppliedSettings;
        var key = keepsKey ? Key : await RecordKey.ReadAsync(Access, next);
        return new()
        {
            Id = previous is null || StartsEmpty ? _newId : previous.Record.Id,
            FirstId = previous?.Record.FirstId ?? (StartsEmpty ? previous?.Record.Id : null),
            CreatedAt = previous is null ? _beganAt : previous.Record.CreatedAt,
            Owner = request.Owner,
            StateDirectory = request.StateDirectory,
            Parents = request.Parents,
            Applied = Protect(next, key),
            RemovedUsers = RotationRules.RemovedAfter(previous?.Record, next),
            Keys = Expected,
            IsCreating = IsCreatingAtEnd,
            Admitted = Admitted,
        };
    }

    private DeploymentSpec Protect(DeploymentSpec spec, RecordKey? key) => RecordKey.Protect(spec, key, next.MayHoldSecret);

    private async Task SaveAsync(PlatformAccess? place, DeploymentRecord record)
    {
        if (place is null)
            return;
        try
        {
            await place.UpdateRecordAsync(current => record with { DisturbedNodes = current?.DisturbedNodes ?? [] });
        }
        catch (CommandException e)
        {
            request.Warn($"{Name}: {e.Message}"); // this update may be the one that repairs a full disk
        }
    }
}
