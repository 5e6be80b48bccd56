using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Components;

namespace RedisInfra.Stacks;

/// <summary>The deployments that a stack file describes. Use this class in a program that adds its own resources.</summary>
public sealed class RedisDeployments
{
    private RedisDeployments(ImmutableSortedDictionary<string, Redis> deployments, IDictionary<string, object?> outputs) =>
        (ByName, Outputs) = (deployments, outputs);

    /// <summary>The deployments by their names in the stack file.</summary>
    public ImmutableSortedDictionary<string, Redis> ByName { get; }

    /// <summary>
    /// The stack outputs, to which you can add your own. <c>deployments</c> is described in docs/outputs.md. <c>settings</c> holds the stack file's
    /// values for each deployment. <c>targets</c> (secret) holds what verification needs. With an AKS cluster there is also <c>kubeconfig</c> (secret).
    /// With the bundled Prometheus there are also the URLs <c>prometheus</c> and <c>dashboard</c>.
    /// </summary>
    public IDictionary<string, object?> Outputs { get; }

    /// <summary>Registers the deployments in the current stack's configuration.</summary>
    /// <exception cref="RunException">The configuration is invalid. The message lists every error with its path.</exception>
    public static RedisDeployments OfStack() => Register(DeploymentEngine.Pulumi);

    /// <inheritdoc cref="OfStack"/>
    /// <param name="secrets">The secrets that rendered deployments already have, by deployment.</param>
    internal static RedisDeployments OfStackForEmbeddedEngine(IReadOnlyDictionary<string, SecretReuse>? secrets = null) =>
        Register(DeploymentEngine.Embedded, secrets);

    private static RedisDeployments Register(DeploymentEngine engine, IReadOnlyDictionary<string, SecretReuse>? secrets = null)
    {
        var config = StackProgram.Load(engine);
        foreach (var advice in config.Advice)
        {
            AdviceLog.Write(advice);
        }

        var isUnderPulumi = engine == DeploymentEngine.Pulumi;
        var ownUpdate = isUnderPulumi && HostInspection.IsEnabled && StackProgram.CurrentUpdate is null ? StackUpdate.Guard(config, checkHosts: () => { }) : null;
        var update = ownUpdate ?? (isUnderPulumi ? StackProgram.CurrentUpdate : null);
        update?.Sequence.Begin();
        var cluster = new ClusterResources(config.Cluster, config.Deployments, isUnderPulumi ? AksCustomResources.MissingOnNewCluster(config) : []);
        var dockerProviders = new DockerProviders(config.Deployments);
        var deployments = config.Deployments.Select(d =>
        {
            var options = cluster.OptionsFor(d);
            dockerProviders.AddTo(options, d);
            var platform = StackCluster.AfterUpdate(d.Platform with { Engine = engine }, config.Cluster, cluster.Kubeconfig);
            var passed = HostInspection.IsEnabled ? update?.Checked[d.Name] : null;
            var args = d.ToArgs().With(platform, passed: passed, secrets: secrets?.GetValueOrDefault(d.Name));
            return (d.Name, Redis: new Redis(d.Name, args, options));
        }).ToList();
        var byName = deployments.ToImmutableSortedDictionary(d => d.Name, d => d.Redis, StringComparer.Ordinal);
        if (ownUpdate is not null)
        {
            ComponentUpdate.FinishWhenRunning(ownUpdate.Sequence, byName.Values, config.Verification.ToSettings());
        }

        foreach (var deployment in new AzureScraping(config.Cluster, config.Deployments).Alerted)
        {
            cluster.AddAlerts(byName[deployment.Name]);
        }

        return new(byName, OutputsOf(config, byName, cluster, new StackPrometheus(config.Deployments).Register(byName, dockerProviders)));
    }

    private static Dictionary<string, object?> OutputsOf(
        StackConfig config, ImmutableSortedDictionary<string, Redis> byName, ClusterResources cluster, PrometheusServer? prometheus)
    {
        var encrypted = EncryptedSettings.Read();
        var isProduction = config.Environment == StackEnvironment.Production;
        var outputs = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["deployments"] = config.Deployments.ToDictionary(d => d.Name, d => (object?)OutputsOf(byName[d.Name], d.Platform.Kind), StringComparer.Ordinal),
            ["targets"] = config.Deployments.ToDictionary(d => d.Name, d => (object?)TargetOf(byName[d.Name], isProduction), StringComparer.Ordinal),
            // The settings are an output so that a preview under either engine can show which of them change.
            ["settings"] = config.Deployments.ToDictionary(d => d.Name, d => (object?)SettingsOf(d, encrypted), StringComparer.Ordinal),
        };
        if (prometheus is not null)
        {
            outputs["prometheus"] = prometheus.Address;
            outputs["dashboard"] = prometheus.Dashboard;
        }

        if (config.Cluster.Aks is not null)
        {
            outputs["kubeconfig"] = cluster.Kubeconfig;
        }

        if (OwnedCluster.Of(config.Cluster) is { } owned)
        {
            outputs[OwnedCluster.OutputName] = owned.ToOutput();
        }

        return outputs;
    }

    private static Output<string> TargetOf(Redis redis, bool isProduction) =>
        Output.CreateSecret(redis.Running.Apply(running => (running with { IsProduction = isProduction }).ToJson()));

    private static Dictionary<string, object?> SettingsOf(DeploymentConfig deployment, string[] encrypted) => deployment.Written.ToDictionary(
        s => s.Key, s => s.Value.IsHidden(encrypted) ? Output.CreateSecret(s.Value.Value) : (object?)s.Value.Value, StringComparer.Ordinal);

    private static Dictionary<string, object?> OutputsOf(Redis redis, string platform)
    {
        var outputs = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["topology"] = redis.Plan.Topology,
            ["platform"] = platform,
            ["endpoints"] = redis.Endpoints,
            ["connectionString"] = redis.ConnectionString,
            ["uri"] = redis.Uri,
            ["environment"] = Values(redis.Variables),
            ["nodes"] = redis.Nodes,
        };
        if (redis.Plan.SentinelMaster is not null)
        {
            outputs["sentinelMaster"] = redis.SentinelMaster;
        }

        if (redis.Plan.Exporter is not null)
        {
            outputs["exporter"] = redis.Exporter;
        }

        if (redis.HasPassword)
        {
            outputs["password"] = redis.Password;
        }

        var optionalOutputs = new[]
        {
            ("certificateAuthority", redis.CertificateAuthority),
            ("clientCertificate", redis.ClientCertificate),
            ("clientKey", redis.ClientKey),
            ("primaryKey", redis.PrimaryKey),
            ("secondaryKey", redis.SecondaryKey),
        };
        foreach (var (name, value) in optionalOutputs)
        {
            if (value is not null)
            {
                outputs[name] = value;
            }
        }

        if (!redis.Users.IsEmpty)
        {
            outputs["users"] = redis.Users.ToDictionary(u => u.Key, u => (object?)OutputsOf(u.Value, redis.HasPassword), StringComparer.Ordinal);
        }

        return outputs;
    }

    private static Dictionary<string, object?> OutputsOf(RedisUser user, bool hasPassword)
    {
        var outputs = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["connectionString"] = user.ConnectionString,
            ["uri"] = user.Uri,
            ["environment"] = Values(user.Variables),
        };
        if (hasPassword)
        {
            outputs["password"] = user.Password;
        }

        return outputs;
    }

    private static Dictionary<string, object?> Values(IReadOnlyDictionary<string, Output<string>> variables) =>
        variables.ToDictionary(v => v.Key, v => (object?)v.Value, StringComparer.Ordinal);
}
