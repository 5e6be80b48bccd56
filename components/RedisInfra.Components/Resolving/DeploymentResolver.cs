using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Validates and plans a deployment's arguments. A stack file and a C# program get the same rules and the same advice from it.</summary>
internal sealed record DeploymentResolver(string Stack, ProgramEngine Engine, ProductionChoice Production)
{
    /// <inheritdoc cref="RedisPlatform.Names"/>
    public ArgumentNames? Names { get; init; }

    /// <summary>The directory of a stack file, from which its relative paths start. Null for a C# program.</summary>
    public string? RootDirectory { get; init; }

    /// <summary>Whether the platform may ask this machine about the choices that its settings leave open.</summary>
    public bool AsksMachine { get; init; }

    /// <summary>The component's options, if they are known.</summary>
    public ComponentResourceOptions? Options { get; init; }

    /// <summary>The codes of the errors that must not stop a command on a deployment that already runs.</summary>
    public IReadOnlyCollection<string> ToleratedCodes { get; init; } = [];

    /// <param name="args">Has no outputs other than passwords.</param>
    /// <param name="references">The values that have replaced the outputs.</param>
    public ResolvedDeployment Resolve(string name, RedisArgs args, ResolvedReferences references)
    {
        SettingError[] Stopping(IEnumerable<SettingError> errors) =>
            [.. references.Checkable(errors).Where(error => !ToleratedCodes.Contains(error.Code, StringComparer.Ordinal))];

        var platform = args.Platform with { Stack = args.Platform.Stack ?? Stack, Engine = Engine, Names = Names };
        if (AsksMachine && !references.PostponesGuards)
            platform = platform.OnThisMachine(name, Options);
        var settings = args.Settings with { Auth = GivenPassword.RemoveFrom(args.Settings.Auth) };
        var deployment = new ResolvedDeployment(name, args.Topology, platform, settings)
        {
            References = references,
            Passwords = GivenPassword.In(args.Settings.Auth),
            Production = Production,
            Confirm = args.Confirm,
            Verify = args.Verify,
            Errors = [.. Stopping(DeploymentRules.Validate(name, args.Topology, platform, args.Settings))],
        };
        if (!deployment.Errors.IsEmpty)
            return deployment;

        platform = RootDirectory is null ? platform : platform.In(RootDirectory, Stack);
        var plan = platform.Plan(name, new() { Topology = args.Topology, Platform = platform, Settings = settings });
        deployment = deployment with { Platform = platform, Plan = plan, Errors = [.. Stopping(platform.Check(plan, settings))] };
        return deployment with
        {
            Breaches = [.. references.Checkable(Production.IsProduction ? ProductionRules.Validate(deployment) : [])],
            Advice = [.. references.Checkable(AdviceOn(deployment, args.Advise))],
        };
    }

    // A forgotten size ends in an outage, and a short password in a leak, so those warnings do not wait to be asked for.
    private static IEnumerable<SettingAdvice> AdviceOn(ResolvedDeployment deployment, bool isAskedFor) =>
    [
        .. isAskedFor ? deployment.Platform.AllAdvice(deployment.Topology, deployment.Settings) : [],
        .. ProductionRules.Advise(deployment),
    ];
}
