using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Takes a <see cref="Redis"/> from its arguments to its children. It validates at once, with placeholders for outputs. Whatever must wait for an output or
/// for the network runs in the background.
/// </summary>
internal sealed class RedisSetup
{
    private readonly string _name;
    private readonly RedisArgs _given;
    private readonly ComponentResourceOptions? _options;
    private readonly ReferenceSet _references;
    private readonly ChildRegistration _children = new();

    // Null if the caller has begun the update of a larger set, or if there is no update to verify.
    private (UpdateCoordinator Coordinator, ComponentMemory Memory, PlannedDeployment Next)? _ownUpdate;

    /// <exception cref="RunException">The settings are invalid.</exception>
    public RedisSetup(string name, RedisArgs args, ComponentResourceOptions? options)
    {
        (_name, _options) = (name, options);
        Refuse(ArgumentRules.Validate(args));
        _given = args.With(args.Platform with { Stack = args.Platform.Stack ?? Deployment.Instance.StackName });
        _references = new(("platform", _given.Platform), ("", _given.Settings));

        // The guards of a larger set need the references of all its deployments, so the caller has resolved them.
        var isResolved = _given.References is not null;
        IsDeferred = !isResolved && (HasOutputs || !HostInspection.IsKnownToBeMocked);
        var first = isResolved ? OnThisMachine(_given, HostInspection.IsEnabled) : _given.With(_references.Placeholders);
        Args = ValidateAndPlan(first, isFinal: !PlansAgain);
        if (HasOutputs)
            Args.ResolvedFingerprint = Output.Create(_references.ReadAsync()).Apply(FingerprintWith);
    }

    /// <summary>The validated arguments, with the plan. They have placeholders until the children are registered.</summary>
    public RedisArgs Args { get; private set; }

    /// <summary>Null until the children are registered.</summary>
    public PlatformDeployment? Deployed { get; private set; }

    /// <summary>Null under mocks and the embedded engine.</summary>
    public ComponentRecord? Record { get; private set; }

    /// <summary>Whether <see cref="Args"/> may still change, because a reference is an output.</summary>
    public bool HasOutputs => _references.HasOutputs;

    public GuardedResources Guarded => _children.Guarded;

    /// <summary>Null until the children are registered, without a real engine, and on most platforms.</summary>
    public IChildReview? Review { get; private set; }

    public ComponentResourceOptions Options => _children.AddTo(
        ChildProtection.AddTo(_options, Args.Platform, runsGuards: IsDeferred),
        (child, args) => Args.Platform.Patch(Args, child, args),
        child => Review?.Add(child) ?? HoldUntilGuardsPass(child));

    private bool IsDeferred { get; }

    private Task Verified => Args.Checked?.Verified ?? Task.CompletedTask;

    private bool PlansAgain => HasOutputs || (IsDeferred && _given.Platform.AsksMachine);

    /// <summary>Registers the children, now or in the background. The result is known in every preview.</summary>
    public Output<PlatformDeployment> Deploy(Redis redis)
    {
        if (IsDeferred)
            return _children.Defer(redis, () => DeployAsync(redis));
        Record = HostInspection.IsEnabled ? new(redis) : null;
        var deployed = Register(redis);
        if (HostInspection.IsEnabled)
            _ = new DeletionGuard(redis, Guarded);
        return Output.Create(deployed);
    }

    /// <summary>Holds a value back until the checks and drills have passed. The children must be registered.</summary>
    public async Task<T> OnceVerifiedAsync<T>(T value)
    {
        await Verified;
        return value;
    }

    /// <summary>Finishes the update that this component has begun as a set of one, if any. The children must be registered.</summary>
    public void FinishOwnUpdate(Redis redis)
    {
        if (_ownUpdate is not var (coordinator, memory, next))
            return;
        var verification = Args.Settings.Verification;
        var outcome = coordinator.FinishWhenRunning([redis], new(verification.Drills) { Settings = verification });
        _ = outcome.Apply(finished =>
        {
            memory.Finish(next);
            return finished;
        });
    }

    private async Task<PlatformDeployment> DeployAsync(Redis redis)
    {
        var hasEngine = await HostInspection.HasEngine;
        var memory = hasEngine ? new ComponentMemory(redis) : null;
        Record = hasEngine ? new(redis) : null;
        var references = await _references.ResolveAsync(_name, redis);
        var args = PlansAgain ? ValidateAndPlan(OnThisMachine(_given.With(references), hasEngine), isFinal: true) : Args;
        if (memory is not null)
        {
            var located = args.With(await _children.Register(references, () => args.Platform.LocateAsync(new(_name, redis, args), _options)), args.Plan);
            if (!references.PostponesGuards)
                args = await BeginOwnUpdateAsync(redis, located, memory);
        }

        Args = args;
        _references.Remember();
        ReadyMarker.KeepReleased(redis, _references, Guarded);
        var deployed = Register(redis);
        if (hasEngine)
            DeletionGuard.RegisterForProgram(redis, Guarded, _options);
        return deployed;
    }

    /// <summary>Runs the guards, and returns the arguments with their result.</summary>
    private async Task<RedisArgs> BeginOwnUpdateAsync(Redis redis, RedisArgs located, ComponentMemory memory)
    {
        var source = new ComponentSource(redis, located, _options?.Parent, memory);
        var coordinator = await UpdateCoordinator.BeginAsync(source);
        await memory.BeginAsync(source.Next);
        _ownUpdate = (coordinator, memory, source.Next);
        return located.With(located.Platform, located.Plan, coordinator.ResultFor(_name));
    }

    private PlatformDeployment Register(Redis redis)
    {
        Review = Args.Checked is { } passed && Record is not null ? Args.Platform.CreateReview(passed, Record) : null;
        Deployed = _children.Register(Args.References!, () => Args.Platform.Deploy(new(_name, redis, Args)));
        Review?.Start();
        if (Record is null)
            return Deployed;
        _children.AddLast(Record.RegisterMarker(Verified));
        if (Args.References!.PostponesGuards)
            ChangeImpactLog.WriteUncompared(Args);
        return Deployed;
    }

    private ResourceArgs HoldUntilGuardsPass(ResourceTransformationArgs child)
    {
        if (child.Resource is CustomResource && Args.Checked is { } passed)
            child.Options.DependsOn = child.Options.DependsOn.Concat(ReadyMarker.NothingUntil(passed.AllGuardsPassed));
        return child.Args;
    }

    private RedisArgs OnThisMachine(RedisArgs args, bool hasEngine) =>
        hasEngine && !args.References!.PostponesGuards ? args.With(args.Platform.OnThisMachine(_name ?? "", _options)) : args;

    private Output<string> FingerprintWith(ResolvedReferences references)
    {
        var args = _given.With(references);
        return references.Mark(args.Platform.Plan(_name, args).Fingerprint);
    }

    /// <param name="isFinal">False if it runs again with the references' values, so that nothing is claimed or printed twice.</param>
    private RedisArgs ValidateAndPlan(RedisArgs args, bool isFinal)
    {
        var references = args.References!;
        void Check(IEnumerable<SettingError> errors) => Refuse(references.Checkable(errors));

        Check(args.Platform.CheckOptions(_options));
        Check(DeploymentRules.Validate(_name, args.Topology, args.Platform, args.Settings, args.Password is not null, [.. args.UserPasswords.Keys]));
        Check(from user in args.PreviousUserPasswords.Keys.Prepend(AclUsers.Application)
              where args.PreviousPasswordOf(user) is not null
              from error in DeploymentRules.PreviousPassword(user, args.PasswordOf(user) is not null)
              select error);
        if (args.IsProduction)
        {
            var productionErrors = ProductionRules.Validate(args.Topology, args.Platform, args.Settings, args.Confirm);
            var drillErrors = DrillRules.ValidateForProduction("verification.drills", args.Settings.Verification.Drills);
            Refuse(ComponentEnvironment.Explain(args.Environment, references.Checkable(productionErrors.Concat(drillErrors))));
        }

        var plan = args.Platform.Plan(_name, args);
        if (!references.PostponesGuards)
            Check(DeploymentSet.OfProgram.AddComponent(_name, _options?.Parent, () => args.Platform.Describe(args.Topology, args.Settings, plan).DataPlace));
        Check([.. args.Platform.Check(plan, args.Settings), .. isFinal ? DeploymentSet.OfProgram.Add(args.Platform, plan, ProvidersOf(_options)) : []]);
        foreach (var advice in references.Checkable(isFinal ? AdviceOn(args) : []))
            AdviceLog.Write(advice with { Path = $"{_name}.{advice.Path}" });
        return args.With(args.Platform, plan);
    }

    // A forgotten size ends in an outage, so that warning does not wait to be asked for.
    private static IEnumerable<SettingAdvice> AdviceOn(RedisArgs args)
    {
        var ofProduction = args.IsProduction ? ProductionRules.Advise(args.Platform, args.Settings) : [];
        return args.Advise ? args.Platform.AllAdvice(args.Topology, args.Settings).Concat(ofProduction) : ofProduction;
    }

    private void Refuse(IEnumerable<SettingError> errors) => DeploymentRules.ThrowIfErrors(_name ?? "name", errors);

    // The parent is included, because it may pass on providers that cannot be read here.
    private static string ProvidersOf(ComponentResourceOptions? options) => string.Join(
        ' ', from resource in (IEnumerable<Resource?>)[options?.Parent, options?.Provider, .. options?.Providers ?? []]
             where resource is not null
             select resource.GetResourceName());
}
