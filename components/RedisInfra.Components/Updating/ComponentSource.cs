using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Describes a <see cref="Redis"/> in a user's own program as a set of one.</summary>
/// <param name="args">The validated arguments, with the plan, with plain references and with the located platform.</param>
internal sealed class ComponentSource(Redis redis, RedisArgs args, Resource? parent, ComponentMemory memory) : IUpdateSource
{
    private readonly string _name = redis.GetResourceName();
    private readonly ImmutableSortedDictionary<string, SettingValue> _arguments =
        ArgumentSettings.Hide(args.ListArguments(), args.References!.SecretPaths);

    public IEnumerable<(RedisPlatform Platform, RedisPlan Plan)> Planned => [(args.Platform, args.Plan!)];

    public PlannedDeployment Next => field ??= Describe();

    public async Task<PreflightRequest> CompleteAsync(PreflightRequest request)
    {
        var consent = args.Confirm == Confirmation.Unprotect && DeletionGuard.Applies(args) ? null : args.Confirm;
        var types = (await OutputUtilities.GetValueAsync(redis.Urn)).Split("::")[2].Split('$');
        return request with
        {
            Deployments = [Next with { Passwords = await ReadPasswordsAsync() }],
            Confirmed = consent is null ? [] : new Dictionary<string, string>(StringComparer.Ordinal) { [_name] = consent },
            Memory = await memory.ReadAsync(),
            Parents = string.Join('$', types[..^1]),
            AccessOf = args.Platform.AccessOf,
            OtherLocations = new KnownPlatforms(Directory.GetCurrentDirectory(), args.Platform.Stack ?? "").LocationsOf,
        };
    }

    // A Kubernetes cluster is known only once the guards have read it.
    public IEnumerable<SettingError> Validate(bool guardsPassed) =>
        DeploymentSet.OfProgram.AddComponent(_name, parent, () => Next.DataPlace).Select(error => error.Under(_name));

    public ImmutableArray<SettingChange> ChangedSettingsOf(DeploymentUpdate update) =>
        SettingChange.Between(ArgumentSettings.FromRecord(update.Previous?.Applied.Arguments), _arguments);

    public IEnumerable<string> SecretSettingsOf(string deployment) => args.References!.SecretPaths;

    public string InstructionsFor(IEnumerable<Confirmation> confirmations) =>
        $"add this line to the deployment's RedisArgs:\n  Confirm = \"{confirmations.Single().Token}\",";

    public DrillHistory? FindDrills(string deployment, DeploymentRevision revision) => null;

    private async Task<ImmutableDictionary<string, SuppliedPassword>> ReadPasswordsAsync()
    {
        var passwords = ImmutableDictionary.CreateBuilder<string, SuppliedPassword>(StringComparer.Ordinal);
        foreach (var user in args.Settings.Auth.ApplicationUsers)
        {
            if (args.SuppliedPasswordOf(user) is { } password)
                passwords[user] = await PreviewedPassword.ReadAsync(password);
        }

        return passwords.ToImmutable();
    }

    private PlannedDeployment Describe()
    {
        var planned = args.References!.Protect(args.Platform.Describe(args.Topology, args.Settings, args.Plan!));
        return planned with
        {
            Arguments = ArgumentSettings.ToRecord(_arguments),
            Production = args.Environment,
            Rules = planned.Rules.WithOptionalPrerequisites(),
        };
    }
}
