using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Registers the ConfigMaps and Secrets that pods mount.</summary>
internal sealed class KubernetesFiles(
    PlatformRequest request, RedisPlan plan, Credentials credentials, KubernetesNames names, Metadata metadata, ImmutableArray<string> hosts,
    UpdateStrategy strategy)
{
    /// <summary>The key of the application's password, generated or not.</summary>
    public const string PasswordKey = SecretLayout.PasswordKey;

    /// <summary>Returns the key of a named user's password. pod.sh and push.sh depend on this name.</summary>
    public static string PasswordKeyOf(string user) => SecretLayout.PasswordKeyOf(user);

    /// <summary>The key of the hashes of all accepted passwords, one line per user. The scripts depend on this name.</summary>
    public const string AcceptedKey = SecretLayout.AcceptedKey;

    /// <summary>The key of the exporters' passwords, by node.</summary>
    public const string ExporterKey = "exporter.json";

    /// <summary>The node scripts, and those of this platform. Only the form Job gets the reconciler, but these have its digest.</summary>
    public static ImmutableSortedDictionary<string, string> AllScripts { get; } = InstalledScripts
        .Join(NodeScripts.Rehearsal, "pod.sh", "push.sh", "copy-client.sh")
        .Add(NodeScripts.Entry, ScriptPacker.PodEntry);

    private RedisSettings Settings => request.Settings;

    public NodeConfiguration ConfigurationOf(NodeKind kind) => new(plan, Settings, kind, strategy);

    public IEnumerable<Resource> Register()
    {
        yield return ConfigMap("scripts", names.Scripts, "scripts", AllScripts);
        foreach (var kind in plan.Nodes.Select(n => n.Kind).Distinct())
        {
            var component = WireName.Of(kind);
            yield return ConfigMap(component, names.With(component), component, ConfigurationOf(kind).Files);
        }

        yield return ConfigMap("form", names.Form, "form", FormFiles(), OwnerMark());
        foreach (var certificate in KubernetesCertificate.Register(request, credentials, names, metadata, hosts))
        {
            yield return certificate;
        }

        if (!Settings.Auth.Enabled)
        {
            yield break;
        }

        if (Settings.Auth.ExistingSecret is null)
        {
            yield return Secret("auth", metadata.Of(names.Auth, "auth"), secrets => Entry(PasswordKey, secrets.Passwords[AclUsers.Application])
                .AddRange(Settings.Auth.Users.Keys.Select(user => KeyValuePair.Create(PasswordKeyOf(user), secrets.Passwords[user]))));
        }

        // The provider would replace a Secret with empty data, because the API server drops that field.
        foreach (var team in Settings.Auth.Teams.Keys)
            yield return Secret($"team-{team}", MetadataOfTeam(team), _ => Entry("team", team));

        var generations = AclUsers.Own.Concat(Settings.Auth.Users.Keys)
            .Select(user => KeyValuePair.Create(user, PasswordReuse.GenerationOf(Settings.Auth, user)));
        yield return Secret("internal", metadata.Of(names.Internal, "auth", SecretLayout.Annotate(generations)), InternalFiles);
    }

    private ImmutableSortedDictionary<string, string> FormFiles()
    {
        var files = Entry("deployment.env", plan.Facts).Add("redis.conf", ConfigurationOf(NodeKind.Data).Runtime);
        files = files.Add("sentinel.conf", plan.Sentinels.Any() ? ConfigurationOf(NodeKind.Sentinel).Runtime : "");
        files = files.Add(ScriptPacker.Reconciler, ScriptPacker.MountedReconciler);
        if (plan.External is { } external)
            files = files.Add(ExternalAccess.FileName, external.ToJson());
        if (!Settings.Auth.Teams.IsEmpty)
            files = files.Add(KubernetesLayout.TeamsKey, string.Join(' ', Settings.Auth.Teams.Keys));

        // With an empty list, the Job removes the last user from the running nodes.
        if (Pods.HasUsersVolume(request.Deployment.Platform, Settings.Auth))
        {
            foreach (var kind in Enum.GetValues<NodeKind>())
                files = files.Add($"{WireName.Of(kind)}.users", AclUsers.ApplicationsRules(kind, Settings.Auth));
        }

        return files;
    }

    private ImmutableSortedDictionary<string, string> InternalFiles(NodeSecrets secrets)
    {
        var files = Entry(AclUsers.Operator, secrets.Passwords[AclUsers.Operator])
            .Add(AclUsers.Replication, secrets.Passwords[AclUsers.Replication])
            .Add(AcceptedKey, string.Concat(AcceptedLines(secrets)));
        if (!secrets.Passwords.TryGetValue(AclUsers.Monitor, out var monitor))
        {
            return files;
        }

        var targets = plan.Nodes.Concat(plan.Nodes.Select(n => n with { Address = n.Address with { Host = "localhost" } }));
        return files.Add(AclUsers.Monitor, monitor).Add(ExporterKey, NodeFiles.ExporterPasswordsOf(targets, Settings.Tls.Enabled, monitor));
    }

    private static IEnumerable<string> AcceptedLines(NodeSecrets secrets)
    {
        foreach (var (user, passwords) in secrets.Accepted)
            yield return $"{user} {AclUsers.Hashes(passwords)}\n";

        // A pod that an earlier release started has a loop of its own for the users without a line, which would take an end for a password.
        foreach (var external in secrets.External)
            yield return $"{external.User} on\n{external}\n";
    }

    // `render` marks its own manifests.
    private ImmutableSortedDictionary<string, string>? OwnerMark() => request.Checked?.Request.Owner is { } owner
        ? Entry(DeploymentOwner.Annotation, DeploymentOwner.MarkOf(owner.Project, owner.Stack))
        : null;

    private ConfigMap ConfigMap(
        string suffix,
        string name,
        string component,
        ImmutableSortedDictionary<string, string> files,
        ImmutableSortedDictionary<string, string>? annotations = null) =>
        new($"{request.Name}-{suffix}", new ConfigMapArgs
        {
            Metadata = metadata.Of(name, component, annotations),
            Data = Metadata.Map(files),
        }, request.Child());

    // This is an annotation, because the provider replaces a Secret whose data changes, which would delete the team's users.
    private ObjectMetaArgs MetadataOfTeam(string team)
    {
        var result = metadata.Of(TeamSecrets.NameOf(names.Deployment, team), "auth");
        result.Annotations.Add(KubernetesLayout.TeamAccessAnnotation, Output.Unsecret(credentials.Secrets.Apply(secrets =>
            TeamAccess.Of(plan, Settings, secrets.Certificates.GetValueOrDefault(NodeSecrets.Client)?.Authority).ToJson())));
        return result;
    }

    private Secret Secret(string suffix, ObjectMetaArgs objectMetadata, Func<NodeSecrets, ImmutableSortedDictionary<string, string>> files) =>
        new($"{request.Name}-{suffix}", new SecretArgs
        {
            Metadata = objectMetadata,
            Type = "Opaque",
            StringData = Output.CreateSecret(credentials.Secrets.Apply(secrets => files(secrets).ToImmutableDictionary(StringComparer.Ordinal))),
        }, request.Child());

    private static ImmutableSortedDictionary<string, string> Entry(string key, string value) =>
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal).Add(key, value);
}
