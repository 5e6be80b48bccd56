using System.Collections.Immutable;
using System.Globalization;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// One Prometheus server that scrapes several deployments and evaluates their alerts. It has no authentication, so it is reachable only from this
/// machine (on Docker, from the daemon's host).
/// </summary>
public sealed class PrometheusServer : ComponentResource
{
    /// <summary>Registers the server's resources.</summary>
    /// <exception cref="RunException">The server cannot monitor the deployments. The message lists every error with its path.</exception>
    public PrometheusServer(string name, PrometheusServerArgs args, ComponentResourceOptions? options = null)
        : this(name, OutputGuard.Run(() => Checked(name, args, options)), options, new ChildRegistration())
    {
    }

    private PrometheusServer(string name, PrometheusServerArgs args, ComponentResourceOptions? options, ChildRegistration children)
        : base("redisinfra:index:PrometheusServer", name, args, children.AddTo(options))
    {
        var stack = Deployment.Instance.StackName;
        var certificateEnds = Output.All(args.Deployments.Select(d => (Input<DateTimeOffset?>)d.CertificatesEnd));
        Output<string> Register() => children.Register(args.Deployments[0].Resolved.References, () => args.Deployments[0].Resolved.Platform.RunPrometheus(new(name, this, args.Port)
        {
            Deployments = args.Deployments,
            Files = certificateEnds.Apply(ends => FilesOf(stack, args, ends)),
        }));

        // The server takes its image and its daemon from the first deployment.
        async Task<Output<string>> RegisterLaterAsync()
        {
            await OutputUtilities.GetValueAsync(Output.All(args.Deployments.Select(d => d.Registered)));
            new ArgumentNames(name, args).ThrowIfErrors(ErrorsOf(args, options));
            return Register();
        }

        var ready = args.Deployments.Any(d => d.HasOutputArgs) ? children.Defer(this, RegisterLaterAsync).Apply(server => server) : Register();
        Address = ready.Apply(_ => string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{args.Port}"));
        Dashboard = Address.Apply(address => $"{address}/consoles/{DashboardPage.Name}");
        RegisterOutputs();
    }

    /// <summary>The URL of the web UI and the API. It resolves once the server responds.</summary>
    [Output("address")]
    public Output<string> Address { get; private set; }

    /// <summary>The URL of a page that shows the dashboard's panels and refreshes itself.</summary>
    [Output("dashboard")]
    public Output<string> Dashboard { get; private set; }

    private static ImmutableSortedDictionary<string, string> FilesOf(
        string stack, PrometheusServerArgs args, ImmutableArray<DateTimeOffset?> certificateEnds)
    {
        var watched = new List<(NodePlatform Platform, WatchedDeployment Deployment)>();
        foreach (var (redis, end) in args.Deployments.Zip(certificateEnds))
        {
            var deployment = new WatchedDeployment(stack, redis.Plan, redis.Resolved.Settings) { CertificatesEnd = end };
            watched.Add(((NodePlatform)redis.Resolved.Platform, deployment));
        }

        return PrometheusFiles.Of(watched, args.Alertmanagers);
    }

    private static PrometheusServerArgs Checked(string name, PrometheusServerArgs args, ComponentResourceOptions? options)
    {
        if (args?.Deployments is null or [])
            DeploymentRules.ThrowIfErrors(name, [new("Deployments", Found: null, "must contain at least one deployment") { Code = "missing" }]);
        var copy = new PrometheusServerArgs { Deployments = args!.Deployments.Items, Port = args.Port, Alertmanagers = args.Alertmanagers.Items };
        new ArgumentNames(name, copy).ThrowIfErrors([.. ErrorsOf(copy, options), .. DeploymentSet.OfProgram.Add(name, copy.Port)]);
        return copy;
    }

    private static List<SettingError> ErrorsOf(PrometheusServerArgs args, ComponentResourceOptions? options)
    {
        var (first, firstName) = (args.Deployments[0].Resolved, args.Deployments[0].Plan.Deployment);
        var errors = first.References.Checkable(first.Platform.CheckOptions(options)).ToList();
        errors.AddRange(Alertmanagers.Validate("alertmanagers", args.Alertmanagers, first.Platform));
        foreach (var deployment in args.Deployments)
        {
            var platform = deployment.Resolved.Platform;
            var isComparable = !Placeholder.IsIn(platform.Daemon) && !Placeholder.IsIn(first.Platform.Daemon);
            var found = PrometheusValidation.Validate(platform, deployment.Resolved.Settings.Monitoring, args.Port)
                .Concat(isComparable ? PrometheusValidation.Validate(platform, firstName, first.Platform) : []);
            errors.AddRange(found.Select(error => error.Under(deployment.Plan.Deployment)));
        }

        return errors;
    }
}
