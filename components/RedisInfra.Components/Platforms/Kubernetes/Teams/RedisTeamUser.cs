using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using Pulumi.Random;
using RedisInfra.Components.Kubernetes;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// An ACL user that an application's own stack declares on another stack's Kubernetes deployment, within the limits of
/// <see cref="AuthSettings.Teams"/>. The outputs resolve once every ready data node and sentinel has the user.
/// </summary>
public sealed class RedisTeamUser : ComponentResource
{
    // The entries that each program has taken so far. Its users choose one after the other, so that no two take the same.
    private static readonly ConditionalWeakTable<DeploymentInstance, StrongBox<Output<ImmutableList<TeamEntry>>>> s_entries = [];

    /// <summary>Registers the user. The Kubernetes provider must be that of the deployment's cluster.</summary>
    /// <exception cref="RunException">An argument is invalid, or exceeds the team's limits.</exception>
    public RedisTeamUser(string name, RedisTeamUserArgs args, ComponentResourceOptions? options = null)
        : base("redisinfra:index:RedisTeamUser", name, options)
    {
        ArgumentNullException.ThrowIfNull(args);
        var engine = OutputGuard.Run(() => ProgramEngine.Detect());
        var password = OutputGuard.Run(() => PasswordOf(name, args));
        var declaration = Declare(name, args);
        var secret = Secret.Get($"{name}-team", declaration.Apply(d => d.SecretId), new() { Parent = this });
        var stored = Output.Tuple(secret.Metadata, secret.Data).Apply(read => new TeamSecretContent(read.Item1?.Uid ?? "", read.Item2 ?? []));
        _ = Output.Tuple(declaration, stored).Apply(both => WarnAsync(both.Item1, password, both.Item2));
        var entry = Place(declaration, password, stored);
        var patch = new SecretPatch($"{name}-declaration", new SecretPatchArgs
        {
            Metadata = new ObjectMetaPatchArgs
            {
                Namespace = declaration.Apply(d => d.Namespace),
                Name = declaration.Apply(d => d.SecretName),
            },
            Data = Output.CreateSecret(entry.Apply(e => LoginPlan.AtUpdate(e.Data, e.StartsOverlap))),
        }, new() { Parent = this });

        var working = Output.Unsecret(
            Output.Tuple(AwaitedId.Of(engine, patch), entry).Apply(applied => OutputGuard.RunAsync(() => WaitAsync(engine, patch, applied.Item2, options))));
        UserName = working.Apply(d => d.User);
        Password = Output.CreateSecret(working.Apply(_ => password.Apply(pair => pair.Current)));
        var clients = working.Apply(d => ClientView.Of(d.Access, d.User, Password!));
        ConnectionString = Output.CreateSecret(clients.Apply(view => view.ConnectionString));
        Uri = Output.CreateSecret(clients.Apply(view => view.Uri));
        Environment = Output.CreateSecret(clients.Apply(view => ClientView.Join(view.Variables)));
        ExternalEnvironment = Output.CreateSecret(clients.Apply(view => ClientView.Join(view.External?.Variables ?? view.Variables.Clear())));
        RegisterOutputs();
    }

    /// <summary>The name with which the application logs in.</summary>
    [Output("userName")]
    public Output<string> UserName { get; private set; }

    /// <summary>The user's password. Secret.</summary>
    [Output("password")]
    public Output<string> Password { get; private set; }

    /// <inheritdoc cref="RedisUser.ConnectionString"/>
    [Output("connectionString")]
    public Output<string> ConnectionString { get; private set; }

    /// <inheritdoc cref="RedisUser.Uri"/>
    [Output("uri")]
    public Output<string> Uri { get; private set; }

    /// <summary>The environment variables of <see cref="RedisUser.Variables"/>, without a client certificate. Secret.</summary>
    [Output("environment")]
    public Output<ImmutableDictionary<string, string>> Environment { get; private set; }

    /// <summary>The same variables for an application outside Kubernetes. Empty without <see cref="ServiceSettings.Domain"/>. Secret.</summary>
    [Output("externalEnvironment")]
    public Output<ImmutableDictionary<string, string>> ExternalEnvironment { get; private set; }

    /// <summary>
    /// Reads a deployment's <see cref="Redis.TeamAccess"/> from the team's Secret, so the team needs no access to the owner's stack. Call it once for
    /// all of the team's users.
    /// </summary>
    /// <param name="options">Selects the Kubernetes provider of the deployment's cluster, if that is not the default one.</param>
    public static Output<string> ReadAccess(string deploymentNamespace, string deployment, string team, CustomResourceOptions? options = null)
    {
        var name = TeamSecrets.NameOf(deployment, team);
        var secret = Secret.Get($"{deploymentNamespace}-{name}-access", $"{deploymentNamespace}/{name}", options);
        return Output.Unsecret(secret.Metadata).Apply(metadata => OutputGuard.RunAsync(() =>
            metadata?.Annotations?.GetValueOrDefault(KubernetesLayout.TeamAccessAnnotation) is { } access
                ? Task.FromResult(access)
                : throw new RunException(
                    $"{deployment}: the Secret {name} in namespace {deploymentNamespace} does not describe the deployment. "
                    + "Ask its owner to deploy it with a current RedisInfra [team-access-missing]")));
    }

    private static Output<TeamDeclaration> Declare(string name, RedisTeamUserArgs args)
    {
        var permissions = Output.Tuple(OptionalList.Read(args.Keys), OptionalList.Read(args.Channels), OptionalList.Read(args.Commands));

        // The password is left out here, so that the first preview, which does not know it, checks the rest.
        return Output.Tuple(args.Access.ToOutput(), args.UserName.ToOutput(), permissions).Apply(inputs => OutputGuard.RunAsync(() =>
        {
            var (json, user, (keys, channels, commands)) = inputs;
            var access = TeamAccess.FromJson(json) ?? throw new RunException(
                $"{name}.access: does not describe a deployment. Pass the result of `RedisTeamUser.ReadAccess` [team-access-missing]");
            return Task.FromResult(new TeamDeclaration(access, user, keys, channels, commands)
            {
                Stack = $"{Deployment.Instance.ProjectName}/{Deployment.Instance.StackName}",
                AcceptsPrevious = args.AcceptFormer,
            });
        }));
    }

    // This does not wait for the entry, which a preview does not know while the password is still to be generated.
    private static async Task<bool> WarnAsync(TeamDeclaration declaration, Output<SuppliedPassword> password, TeamSecretContent stored)
    {
        foreach (var warning in declaration.FindWarnings(await PreviewedPassword.ReadAsync(password), stored))
            Log.Warn(warning);
        return true;
    }

    private static Output<TeamEntry> Place(
        Output<TeamDeclaration> declaration, Output<SuppliedPassword> password, Output<TeamSecretContent> stored)
    {
        var taken = s_entries.GetValue(Deployment.Instance, _ => new(Output.Create(ImmutableList<TeamEntry>.Empty)));
        var entries = Output.Tuple(declaration, password, stored, taken.Value!).Apply(inputs => OutputGuard.RunAsync(() =>
        {
            var (user, supplied, content, earlier) = inputs;
            return Task.FromResult(earlier.Add(TeamEntry.Place(user, supplied, content, earlier)));
        }));
        taken.Value = entries;
        return entries.Apply(all => all[^1]);
    }

    private static async Task<TeamDeclaration> WaitAsync(ProgramEngine engine, SecretPatch patch, TeamEntry entry, ComponentResourceOptions? options)
    {
        var (declaration, deployment) = (entry.Declaration, entry.Declaration.Access.Deployment);
        if (Deployment.Instance.IsDryRun || !engine.IsLive)
            return declaration;
        var warning = TeamUserWait.Unverified(
            deployment, declaration.User, "the cluster is not known. Pass the Kubernetes provider in the component's `Providers`");
        if (await ProviderCluster.OfResourceAsync(patch, await ProviderCluster.OfOptionsAsync(options)) is { } cluster)
        {
            var access = new KubernetesAccess(cluster, declaration.Namespace, deployment);
            var wait = new TeamUserWait(access, declaration.User, entry.Key, entry.Revision, TimeProvider.System) { IsUnchanged = entry.IsUnchanged };
            warning = await wait.RunAsync();
        }

        if (warning is not null)
            Log.Warn(warning, patch);
        return declaration;
    }

    private Output<SuppliedPassword> PasswordOf(string name, RedisTeamUserArgs args)
    {
        if (args.Rotation < 0 || (args.Rotation > 0 && args.Password is not null))
        {
            const string Reason = "counts the generated passwords from 0. To rotate your own, change `Password`";
            DeploymentRules.ThrowIfErrors(name, [new("rotation", $"{args.Rotation}", Reason) { Code = "invalid-value" }]);
        }

        var generated = new RandomPasswordArgs { Length = 32, Special = false };
        var current = args.Password ?? new RandomPassword($"{name}-password-{args.Rotation}", generated, new() { Parent = this }).Result;
        var pair = Output.Tuple(current, args.PreviousPassword ?? "");
        return Output.CreateSecret(pair.Apply(both => new SuppliedPassword(both.Item1, both.Item2)));
    }
}
