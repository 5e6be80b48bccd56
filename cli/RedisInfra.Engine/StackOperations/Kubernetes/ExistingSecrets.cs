using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Engine.Manifests;
using RedisInfra.Engine.State;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Finds the Secrets that <c>render --with-secrets</c> must keep: in the cluster, or else in the output directory or the state.</summary>
internal sealed class ExistingSecrets(EngineSession session, StackConfig config, StackState state, RenderDirectory directory, ClusterSelector selector)
{
    // Limits the wait for the cluster, because rendering must also work without a network, where a connection may hang.
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);

    /// <summary>Returns the secrets by deployment. A deployment that has none yet is left out.</summary>
    /// <exception cref="CommandException">A deployment has secrets that cannot be read, or the cluster holds another stack's deployment.</exception>
    public async Task<Dictionary<string, SecretReuse>> FindAsync(CancellationToken stop)
    {
        var choice = new Lazy<ClusterChoice>(() => selector.Select(config.Cluster));
        var answers = await Task.WhenAll(config.Deployments.Where(HasGeneratedSecrets).Select(d => AskClusterAsync(choice, d, stop)));
        var reuse = new Dictionary<string, SecretReuse>(StringComparer.Ordinal);
        foreach (var answer in answers)
        {
            var secrets = Choose(answer);
            if (secrets.All.Any())
                reuse[answer.Name] = new SecretReuse(secrets);
        }

        StackSession.ThrowIfAny(
            from deployment in config.Deployments
            where !reuse.ContainsKey(deployment.Name)
            from error in RenderedRotations.Validate(deployment.Describe().ToSpec(), state)
            select error.Under(deployment.StackFilePath));
        return reuse;
    }

    private static bool HasGeneratedSecrets(DeploymentConfig deployment) => deployment.Platform is KubernetesPlatform
        && deployment.Settings is { Auth.Enabled: true } or { Tls: { Enabled: true, Issuer: TlsIssuer.SelfSigned } };

    /// <summary>Prefers the cluster's Secrets to this machine's. Warns or fails if the cluster could not be checked.</summary>
    private DeployedSecrets Choose(ClusterAnswer answer)
    {
        var name = answer.Name;
        var files = DeployedSecrets.NamesOf(name).Select(secret => KubernetesWriter.FileName("Secret", answer.Namespace, secret)).ToList();
        var local = ReadLocal(name, files);
        if (answer.Live is { } live)
        {
            if (!live.All.Any())
                return local;
            session.Note($"{name}: keeps the secrets in namespace {answer.Namespace} of {answer.Cluster}");
            return live.Or(local);
        }

        var isKnown = local.All.Any() || StateHasGeneratedSecrets(name);
        if (!isKnown && (answer.MayBeDeployed || files.Exists(directory.Lists)))
        {
            throw CommandException.Usage(
                "secrets-unavailable",
                $"{name}: seems to have passwords or a CA already, and new ones would take it down. They could not be read from the cluster: {answer.WhyUnread}. "
                + "Render with access to the cluster's Secrets, or without --with-secrets, which leaves them as they are. "
                + "For a first deployment, render into an empty directory, with --context for its cluster or without a kubeconfig");
        }

        var consequence = isKnown
            ? "The secrets of the last rendering are kept. Do not apply them if somebody has rotated them since"
            : "New secrets were generated. Do not apply them to a deployment that already runs";
        session.Warn(MessageCode.Append($"{name}: the cluster's secrets were not checked: {answer.WhyUnread}. {consequence}", "secrets-unchecked"));
        return local;
    }

    /// <summary>Combines the Secrets in the output directory with those in the state.</summary>
    private DeployedSecrets ReadLocal(string deployment, List<string> files)
    {
        var inDirectory = DeployedSecrets.Among(deployment, files.Select(directory.Read).OfType<JsonObject>().ToList());
        var inState = RenderedSecrets.Recall(state, deployment);
        // The directory may come from a colleague, or be older than the state, so the source with more rotations wins.
        return inDirectory.RotationCount >= inState.RotationCount ? inDirectory.Or(inState) : inState.Or(inDirectory);
    }

    // The state of an earlier release holds no copy of the Secrets, only the resources that generated their contents.
    private bool StateHasGeneratedSecrets(string deployment) => state.Resources.Select(resource => resource.Key.Name).Any(name =>
        name == $"{deployment}-operator-password"
        || name.StartsWith($"{deployment}-authority", StringComparison.Ordinal)
        || name.StartsWith($"{deployment}-passwords-", StringComparison.Ordinal));

    private async Task<ClusterAnswer> AskClusterAsync(Lazy<ClusterChoice> choice, DeploymentConfig deployment, CancellationToken stop)
    {
        var answer = new ClusterAnswer(deployment.Name, ((KubernetesPlatform)deployment.Platform).Namespace);
        using var timeout = new CancellationTokenSource(s_timeout, session.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        try
        {
            var access = new KubernetesAccess(choice.Value.Cluster, answer.Namespace, answer.Name);
            var isNamed = choice.Value.IsNamed;
            var owner = await DeploymentOwner.FindAsync(access, either.Token);
            var refusal = owner?.RefusalFor(access, session.Project.Name, session.Stack, isNamed);
            if (!isNamed && (owner is null || refusal?.Code == DeploymentOwner.OtherStack))
                return answer with { WhyUnread = $"the stack is not deployed in {access.Cluster.Description}, and --context names no other" };

            answer = answer with { MayBeDeployed = owner is not null };
            if (refusal is not null)
                throw refusal;
            return answer with { Live = await new LiveObjects(access).ReadSecretsAsync(either.Token), Cluster = access.Cluster.Description };
        }
        catch (CommandException e) when (e.Code != DeploymentOwner.OtherStack)
        {
            return answer with { WhyUnread = e.Message };
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return answer with { WhyUnread = $"{choice.Value.Cluster.Description} did not answer" };
        }
    }

    /// <summary>The result of reading one deployment's Secrets from the cluster.</summary>
    private sealed record ClusterAnswer(string Name, string Namespace)
    {
        /// <summary>The cluster's Secrets, or null if they could not be read.</summary>
        public DeployedSecrets? Live { get; init; }

        /// <summary>Describes the cluster that <see cref="Live"/> was read from.</summary>
        public string? Cluster { get; init; }

        /// <summary>Explains why <see cref="Live"/> is null.</summary>
        public string WhyUnread { get; init; } = "";

        public bool MayBeDeployed { get; init; }
    }
}
