using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Runs every guard on an update before any resource changes. It writes nothing.</summary>
internal sealed class Preflight
{
    private readonly PreflightRequest _request;
    private readonly List<(string Name, Task<Transition> Finding)> _transitions = [];
    private readonly ImmutableArray<SettingError> _identityErrors;

    /// <summary>Starts to read the records, so that an engine can plan in the meantime.</summary>
    public Preflight(PreflightRequest request)
    {
        _request = request;

        // After a rename of the stack or a move of its folder, the other guards would look in the wrong place.
        _identityErrors = request is { InspectsHosts: true, Memory: { } memory, Folder: { } folder }
            ? [.. new IdentityRules(memory, request.Owner, folder).ValidateUpdate(name => request.Deployments.FirstOrDefault(next => next.Name == name))]
            : [];
        if (!_identityErrors.IsEmpty)
            return;

        var finder = new PreviousDeploymentFinder(request);
        foreach (var next in request.Deployments)
            _transitions.Add((next.Name, Task.Run(async () => new Transition(await finder.FindAsync(next), next, next.ToSpec()))));

        var plannedNames = request.Deployments.Select(next => next.Name).ToHashSet(StringComparer.Ordinal);
        var removed = (request.Memory?.Deployments ?? []).ExceptBy(plannedNames, running => running.Name, StringComparer.Ordinal);
        foreach (var running in removed)
            _transitions.Add((running.Name, Task.Run(async () => Transition.Removal(await finder.FindAsync(running)))));
        foreach (var (name, access) in request.Unlisted.Where(place => !plannedNames.Contains(place.Key)))
            _transitions.Add((name, Task.Run(async () => Transition.Removal(await finder.FindUnlistedAsync(access)))));
    }

    /// <summary>Returns the deployments that exist. Those whose record cannot be read are left out, and <see cref="RunAsync"/> reports them.</summary>
    public async Task<IEnumerable<PreviousDeployment>> ListDeployedAsync()
    {
        await ((Task)Task.WhenAll(_transitions.Select(entry => entry.Finding))).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return Found().Select(transition => transition.Existing).OfType<PreviousDeployment>();
    }

    /// <param name="readsNodes">False if the engine knows that it changes nothing. Otherwise it may also repair or replace nodes whose settings are unchanged.</param>
    public async Task<PreflightResult> RunAsync(bool readsNodes = true)
    {
        var result = _identityErrors.IsEmpty ? await CheckAllAsync(readsNodes) : new() { Errors = _identityErrors };
        return _request.SettingsPath is { } path ? result.Under(path) : result;
    }

    private async Task<PreflightResult> CheckAllAsync(bool readsNodes)
    {
        var results = await Task.WhenAll(_transitions.Select(async entry => (await CheckAsync(entry.Finding, readsNodes)).Under(entry.Name)));
        if (FindRenames() is { IsEmpty: false } renames)
            return new() { Errors = renames };
        var unused = from consent in _request.Confirmed
                     where _transitions.TrueForAll(entry => entry.Name != consent.Key)
                     select new PreflightResult { Advice = [UnusedConsent(consent.Value)] }.Under(consent.Key);
        return PreflightResult.Combine([.. results, .. unused]);
    }

    // The other results would only describe the consequences of a rename, such as a removal that needs consent.
    private ImmutableArray<SettingError> FindRenames() =>
        [.. RenameRules.Validate([.. Found().Select(transition => (transition.Existing?.Applied, transition.Spec))])];

    private IEnumerable<Transition> Found() => from entry in _transitions where entry.Finding.IsCompletedSuccessfully select entry.Finding.Result;

    private async Task<PreflightResult> CheckAsync(Task<Transition> finding, bool readsNodes)
    {
        try
        {
            var (previous, next, spec) = await finding;
            return next is null ? await CheckRemovalAsync(previous) : await CheckUpdateAsync(previous, next, spec!, readsNodes);
        }
        catch (CommandException e)
        {
            return new() { Errors = [new("", Found: null, e.Message)] };
        }
    }

    private async Task<PreflightResult> CheckRemovalAsync(PreviousDeployment? previous)
    {
        if (previous is null || previous.IsMissing || _request.RetainsData(previous.Applied.Platform))
            return new();
        return RequireConsent(Confirmation.OfRemoval(previous.Record, await CountAsync(previous)));
    }

    private async Task<PreflightResult> CheckUpdateAsync(PreviousDeployment? previous, PlannedDeployment next, DeploymentSpec spec, bool readsNodes)
    {
        if (previous is { IsElsewhere: true } && next.Rules.RefuseMove(previous.Access, next.Access) is { } move)
            return new() { Errors = [move] };
        if (_request.Memory is { Origins.IsEmpty: true } && RenameRules.RefuseTakeover(previous, _request.Owner, _request.Parents) is { } takeover)
            return new() { Errors = [takeover] };
        if (next.Production?.RefuseSwitch(previous, _request.Owner.Stack, isComponent: _request.SettingsPath is null) is { } switched)
            return new() { Errors = [switched] };
        var update = new DeploymentUpdate(_request, spec, _request.InspectsHosts ? next.Access : null, previous)
        {
            Key = await RecordKey.FindAsync(previous),
            Rules = next.Rules,
            Found = next.Found,
        };
        if (previous is not null && update.StartsEmpty)
            return await CheckReplacementAsync(update, previous);

        var counted = readsNodes && previous is not null ? await CountAsync(previous) : null;
        var recorded = KeyCounts.Newest(previous?.Record.Keys, _request.Memory?.Keys.GetValueOrDefault(next.Name)) ?? CountsOfMissing(previous);
        var consent = _request.Confirmed.GetValueOrDefault(next.Name);
        var acceptsLoss = consent is not null && recorded is not null && consent == Confirmation.OfKeyLoss(next.Name, recorded).Token;
        update.Expect(recorded, counted, acceptsLoss);
        var ofPlatform = await next.Rules.CheckAsync(_request, update, counted);

        var errors = ofPlatform.Errors.ToList();
        var existing = previous is { IsMissing: false } ? previous.Applied : null;
        errors.AddRange(next.ServerChoice?.Validate(existing) ?? []);
        errors.AddRange(next.MayKeepAddresses ? next.Found.Proxies.Validate(existing?.Shape, spec.Shape) : []);
        errors.AddRange(next.KeptDefaultErrors);
        List<SettingAdvice> advice = [.. next.ServerChoice?.Advise() ?? []];
        if (previous is not null)
        {
            errors.AddRange(RotationRules.Validate(previous.Applied, previous.Record.Pending, spec));
            errors.AddRange(RotationRules.ValidateReturning(previous.Record.RemovedUsers, next));
            errors.AddRange(ClusterPortRules.Validate(previous.Applied, previous.Record.Pending, spec));
            errors.AddRange(TlsStepRules.Validate(previous.Applied, previous.Record.Pending, spec));
            errors.AddRange(SlotMoveRules.Validate(previous.Record, spec, counted));
            advice.AddRange(ChangeAdvice.Of(previous.Applied, next));
        }

        if (readsNodes && KeyCounts.Merge(recorded, counted) is { } known && known.Platform == next.Platform)
            errors.AddRange(new CapacityRules(next.Topology, next.Settings).Validate(known));
        advice.AddRange(ofPlatform.Advice);

        // A deployment takes one confirmation at a time, so a loss in a confirmed update must be acceptable without confirming that update again.
        var asks = readsNodes && errors.Count == 0 && ofPlatform.Unconfirmed.IsEmpty && !(acceptsLoss && LockoutGuard.IsResumed(update));
        var losses = previous is { IsMissing: false } ? ofPlatform.Losses.AddRange(DataLoss.Between(previous.Applied, next, counted)) : ofPlatform.Losses;
        var harm = new UpdateHarm(update, losses, asks ? await AccessLockouts.FindAsync(_request, update, next) : []);
        if (consent is not null && !acceptsLoss && !harm.IsAccepted)
            advice.Add(next.Rules.AdviseOnConsent(consent) ?? UnusedConsent(consent));
        var unconfirmed = await harm.FindUnconfirmedAsync() is { } missing ? ofPlatform.Unconfirmed.Add(missing) : ofPlatform.Unconfirmed;
        return new() { Errors = [.. errors], Unconfirmed = unconfirmed, Advice = [.. advice], Updates = [update] };
    }

    /// <summary>Checks an update whose nodes all start empty, which needs the user's consent.</summary>
    private async Task<PreflightResult> CheckReplacementAsync(DeploymentUpdate update, PreviousDeployment previous)
    {
        update.ReplacedKeys = await CountAsync(previous);
        var retainsData = _request.RetainsData(previous.Applied.Platform);
        var consent = RequireConsent(Confirmation.OfReplacement(previous.Record, update.Next, update.ReplacedKeys, retainsData));
        return PreflightResult.Combine([consent with { Updates = [update] }, await update.Rules.CheckAsync(_request, update, counted: null)]);
    }

    /// <summary>Returns null if the nodes cannot be queried from here.</summary>
    private async Task<KeyCensus?> CountAsync(PreviousDeployment previous) =>
        _request.Count is null || previous.IsMissing ? null : await previous.CountAsync(_request.Count);

    // The record was deleted with the data, and Pulumi has no copy of its counts. The verification can still see that the nodes started empty.
    private KeyCensus? CountsOfMissing(PreviousDeployment? previous)
    {
        if (_request.Owner.Engine != RecordOwner.Pulumi || previous is not { IsMissing: true, Remembered: { } running })
            return null;
        return KeyCensus.WithoutCounts(running, emptyStarts: null) with { At = TimeProvider.System.GetUtcNow() };
    }

    private PreflightResult RequireConsent(Confirmation confirmation) =>
        _request.Confirmed.GetValueOrDefault(confirmation.Deployment) == confirmation.Token ? new() : new() { Unconfirmed = [confirmation] };

    private static SettingAdvice UnusedConsent(string token) =>
        new("", $"the confirmation `{token}` does not apply to this update, and can be removed [confirmation-unused]", IsWarning: false);

    /// <summary>One deployment before and after the update.</summary>
    /// <param name="Next">Null for a deployment that is removed.</param>
    private sealed record Transition(PreviousDeployment? Previous, PlannedDeployment? Next, DeploymentSpec? Spec)
    {
        public PreviousDeployment? Existing => Previous is { IsMissing: false } ? Previous : null;

        public static Transition Removal(PreviousDeployment? previous) => new(previous, Next: null, Spec: null);
    }
}
