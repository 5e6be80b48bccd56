using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Takes a <see cref="Redis"/> from its arguments to its children. It resolves them at once, with placeholders for outputs. Whatever must wait for an output or
/// for the network runs in the background.
/// </summary>
internal sealed class RedisSetup
{
    private readonly ComponentResourceOptions? _options;
    private readonly ArgumentNames _names;
    private readonly ChildRegistration _children = new();
    private readonly SecretReuse? _secrets;

    // Null for a stack file's deployment, whose references and guards belong to the whole stack.
    private readonly (RedisArgs Args, ReferenceSet References, DeploymentResolver Resolver)? _own;

    // Null if the caller has begun the update of a larger set, or if there is no update to verify.
    private (UpdateCoordinator Coordinator, ComponentMemory Memory, PlannedDeployment Next)? _ownUpdate;

    /// <summary>Sets up a component in a user's program.</summary>
    /// <exception cref="RunException">The settings are invalid.</exception>
    public RedisSetup(string name, RedisArgs given, ComponentResourceOptions? options)
    {
        new ArgumentNames(name ?? "name", given).ThrowIfErrors(ArgumentRules.Validate(given));
        var (engine, args) = (ProgramEngine.Detect(), ArgumentCopy.Of(given));
        var references = new ReferenceSet(engine, args);
        _names = new(name ?? "name", args);
        var environment = ComponentEnvironment.Of(args.Production);
        var resolver = new DeploymentResolver(Deployment.Instance.StackName, engine, environment) { Options = options, Names = _names };
        _own = (args, references, resolver);
        IsDeferred = HasOutputs || engine.IsLive;
        ResolvesAgain = HasOutputs || (IsDeferred && args.Platform.AsksMachine);
        _options = options;
        Resolved = Accept(resolver.Resolve(name!, references.Placeholders.ApplyTo(args), references.Placeholders), isFinal: !ResolvesAgain);
        if (args.Platform.RegisterPrerequisite(name!, options) is { } prerequisite)
            _options = ComponentResourceOptions.Merge(options, new() { DependsOn = prerequisite });
    }

    /// <summary>Sets up a stack file's deployment.</summary>
    /// <param name="passed">The result of the stack's guards.</param>
    /// <param name="secrets">The secrets that a rendered deployment already has.</param>
    public RedisSetup(ResolvedDeployment deployment, CheckedUpdate? passed, SecretReuse? secrets, ComponentResourceOptions options)
    {
        (_options, _names, _secrets, Checked) = (options, new(deployment.Name, args: null), secrets, passed);
        var asksMachine = deployment.Platform.Engine.IsLive && !deployment.References.PostponesGuards;
        Resolved = asksMachine ? deployment with { Platform = deployment.Platform.OnThisMachine(deployment.Name, options) } : deployment;
        Refuse(Resolved, Resolved.Platform.CheckOptions(options));
        Claim(Resolved, isFinal: true);
    }

    /// <summary>Has placeholders for outputs until the children are registered.</summary>
    public ResolvedDeployment Resolved { get; private set; }

    /// <inheritdoc cref="PlatformRequest.Checked"/>
    public CheckedUpdate? Checked { get; private set; }

    public bool IsFromStackFile => _own is null;

    /// <summary>The component's input is a fingerprint of the plan, so that it counts as updated when any node's plan changes.</summary>
    public ResourceArgs Inputs => new PlanInput
    {
        Fingerprint = HasOutputs ? Output.Create(_own!.Value.References.ReadAsync()).Apply(FingerprintWith) : Resolved.References.Mark(Resolved.Plan.Fingerprint),
    };

    /// <summary>Null until the children are registered.</summary>
    public PlatformDeployment? Deployed { get; private set; }

    /// <summary>Null under mocks and the embedded engine.</summary>
    public ComponentRecord? Record { get; private set; }

    /// <summary>Whether <see cref="Resolved"/> may still change, because a reference is an output.</summary>
    public bool HasOutputs => _own is { References.HasOutputs: true };

    public GuardedResources Guarded => _children.Guarded;

    /// <summary>Null until the children are registered, without a real engine, and on most platforms.</summary>
    public IChildReview? Review { get; private set; }

    public ComponentResourceOptions Options => _children.AddTo(
        ChildProtection.AddTo(_options, Resolved.Platform, runsGuards: IsDeferred),
        (child, args) => Resolved.Platform.Patch(Resolved, child, args),
        child => Review?.Add(child) ?? HoldUntilGuardsPass(child));

    private bool IsDeferred { get; }

    private Task Verified => Checked?.Verified ?? Task.CompletedTask;

    private bool ResolvesAgain { get; }

    private ProgramEngine Engine => Resolved.Platform.Engine;

    /// <summary>Registers the children, now or in the background. The result is known in every preview.</summary>
    public Output<PlatformDeployment> Deploy(Redis redis)
    {
        if (IsDeferred)
            return _children.Defer(redis, () => DeployAsync(redis));
        Record = Engine.IsLive ? new(redis) : null;
        var deployed = Register(redis);
        if (Engine.IsLive)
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
        var verification = Resolved.Settings.Verification;
        var outcome = coordinator.FinishWhenRunning([redis], new(verification.Drills) { Settings = verification });
        _ = outcome.Apply(finished =>
        {
            memory.Finish(next);
            return finished;
        });
    }

    private async Task<PlatformDeployment> DeployAsync(Redis redis)
    {
        var (args, set, resolver) = _own!.Value;
        var memory = Engine.IsLive ? new ComponentMemory(redis) : null;
        Record = Engine.IsLive ? new(redis) : null;
        var references = await set.ResolveAsync(Resolved.Name, redis);
        var deployment = ResolvesAgain
            ? Accept((resolver with { AsksMachine = Engine.IsLive }).Resolve(Resolved.Name, references.ApplyTo(args), references), isFinal: true)
            : Resolved;
        if (memory is not null)
        {
            var located = await _children.Register(references, () => deployment.Platform.LocateAsync(new(deployment, redis), _options));
            if (!references.PostponesGuards)
                await BeginOwnUpdateAsync(redis, deployment = deployment.On(located), memory);
        }

        Resolved = deployment;
        set.Remember();
        ReadyMarker.KeepReleased(redis, set, Guarded);
        var deployed = Register(redis);
        if (Engine.IsLive)
            DeletionGuard.RegisterForProgram(redis, Guarded, _options);
        return deployed;
    }

    private async Task BeginOwnUpdateAsync(Redis redis, ResolvedDeployment located, ComponentMemory memory)
    {
        var source = new ComponentSource(redis, located, _names, _options?.Parent, memory);
        var coordinator = await UpdateCoordinator.BeginAsync(source);
        await memory.BeginAsync(source.Next);
        _ownUpdate = (coordinator, memory, source.Next);
        Checked = coordinator.ResultFor(located.Name);
    }

    private PlatformDeployment Register(Redis redis)
    {
        Review = Checked is { } passed && Record is not null ? Resolved.Platform.CreateReview(passed, Record) : null;
        Deployed = _children.Register(Resolved.References, () => Resolved.Platform.Deploy(new(Resolved, redis) { Checked = Checked, Secrets = _secrets }));
        Review?.Start();
        if (Record is null)
            return Deployed;

        _children.AddLast(Record.RegisterMarker(Verified));
        if (Resolved.References.PostponesGuards)
            ChangeImpactLog.WriteUncompared(Resolved);
        return Deployed;
    }

    private ResourceArgs HoldUntilGuardsPass(ResourceTransformationArgs child)
    {
        if (child.Resource is CustomResource && Checked is { } passed)
            child.Options.DependsOn = child.Options.DependsOn.Concat(ReadyMarker.NothingUntil(passed.AllGuardsPassed));
        return child.Args;
    }

    private Output<string> FingerprintWith(ResolvedReferences references)
    {
        var args = references.ApplyTo(_own!.Value.Args);
        return references.Mark((args.Platform with { Stack = Resolved.Platform.Stack }).Plan(Resolved.Name, args).Fingerprint);
    }

    /// <param name="isFinal">False if it runs again with the references' values, so that nothing is claimed or printed twice.</param>
    /// <exception cref="RunException">The deployment has errors, or conflicts with another.</exception>
    private ResolvedDeployment Accept(ResolvedDeployment deployment, bool isFinal)
    {
        var breaches = ComponentEnvironment.Explain(deployment.Production, deployment.Breaches);
        Refuse(deployment, [.. deployment.Platform.CheckOptions(_options), .. deployment.Errors, .. breaches]);
        Claim(deployment, isFinal);
        foreach (var advice in isFinal ? deployment.Advice : [])
            AdviceLog.Write(_names.Spell(advice with { Path = $"{deployment.Name}.{advice.Path}" }));
        return deployment;
    }

    private void Claim(ResolvedDeployment deployment, bool isFinal)
    {
        if (!deployment.References.PostponesGuards)
            Refuse(deployment, DeploymentSet.OfProgram.AddComponent(deployment.Name, _options?.Parent, () => deployment.Describe().DataPlace));
        if (isFinal)
            Refuse(deployment, DeploymentSet.OfProgram.Add(deployment.Platform, deployment.Plan, ProvidersOf(_options)));
    }

    private void Refuse(ResolvedDeployment deployment, IEnumerable<SettingError> errors) => _names.ThrowIfErrors(deployment.References.Checkable(errors));

    // The parent is included, because it may pass on providers that cannot be read here.
    private static string ProvidersOf(ComponentResourceOptions? options) => string.Join(
        ' ', from resource in (IEnumerable<Resource?>)[options?.Parent, options?.Provider, .. options?.Providers ?? []]
             where resource is not null
             select resource.GetResourceName());

    private sealed class PlanInput : ResourceArgs
    {
        [Input("plan")]
        public Input<string>? Fingerprint { get; init; }
    }
}
