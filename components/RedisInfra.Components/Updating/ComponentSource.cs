using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Describes a <see cref="Redis"/> in a user's own program as a set of one.</summary>
/// <param name="deployment">Has the located platform.</param>
internal sealed class ComponentSource(Redis redis, ResolvedDeployment deployment, ArgumentNames names, Resource? parent, ComponentMemory memory) : IUpdateSource
{
    private readonly string _name = deployment.Name;
    private readonly ImmutableSortedDictionary<string, SettingValue> _arguments = ArgumentSettings.Hide(deployment.ListArguments(), deployment.References.SecretPaths);

    public ProgramEngine Engine => deployment.Platform.Engine;

    public IEnumerable<ResolvedDeployment> Planned => [deployment];

    public PlannedDeployment Next => field ??= Describe();

    public SettingError Spell(SettingError error) => names.Spell(error);

    public SettingAdvice Spell(SettingAdvice advice) => names.Spell(advice);

    public async Task<PreflightRequest> CompleteAsync(PreflightRequest request)
    {
        var consent = deployment.Confirm == Confirmation.Unprotect && DeletionGuard.Applies(deployment) ? null : deployment.Confirm;
        var types = (await OutputUtilities.GetValueAsync(redis.Urn)).Split("::")[2].Split('$');
        return request with
        {
            Deployments = [Next with { Passwords = await ReadPasswordsAsync() }],
            Confirmed = consent is null ? [] : new Dictionary<string, string>(StringComparer.Ordinal) { [_name] = consent },
            Memory = await memory.ReadAsync(),
            Parents = string.Join('$', types[..^1]),
            AccessOf = deployment.Platform.AccessOf,
            OtherLocations = new KnownPlatforms(Directory.GetCurrentDirectory(), deployment.Platform.Stack ?? "").LocationsOf,
        };
    }

    // A Kubernetes cluster is known only once the guards have read it.
    public IEnumerable<SettingError> Validate(bool guardsPassed) =>
        DeploymentSet.OfProgram.AddComponent(_name, parent, () => Next.DataPlace).Select(error => error.Under(_name));

    public ImmutableArray<SettingChange> ChangedSettingsOf(DeploymentUpdate update) =>
        SettingChange.Between(ArgumentSettings.FromRecord(update.Previous?.Applied.Arguments), _arguments);

    public IEnumerable<string> SecretSettingsOf(string name) => deployment.References.SecretPaths;

    public string InstructionsFor(IEnumerable<Confirmation> confirmations) =>
        $"add this line to the deployment's RedisArgs:\n  Confirm = \"{confirmations.Single().Token}\",";

    public DrillHistory? FindDrills(string name, DeploymentRevision revision) => null;

    private async Task<ImmutableDictionary<string, SuppliedPassword>> ReadPasswordsAsync()
    {
        var passwords = ImmutableDictionary.CreateBuilder<string, SuppliedPassword>(StringComparer.Ordinal);
        foreach (var (user, given) in deployment.Passwords)
            passwords[user] = await PreviewedPassword.ReadAsync(given.ToOutput());
        return passwords.ToImmutable();
    }

    private PlannedDeployment Describe()
    {
        var planned = deployment.Describe();
        return planned with
        {
            Arguments = ArgumentSettings.ToRecord(_arguments),
            Rules = planned.Rules.WithOptionalPrerequisites(),
        };
    }
}
