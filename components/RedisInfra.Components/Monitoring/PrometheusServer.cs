using System.Globalization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// A Prometheus that runs beside deployments, with their targets and alerts: one for all, so that they are seen side by side. Only this machine
/// (on Docker, the engine's) reaches it, since it asks for no password.
/// </summary>
public sealed class PrometheusServer : ComponentResource
{
    /// <summary>Registers the server's resources.</summary>
    /// <exception cref="RunException">Deployments that it can't look at, all of them, each with its path.</exception>
    public PrometheusServer(string name, PrometheusServerArgs args, ComponentResourceOptions? options = null)
        : base("redisinfra:index:PrometheusServer", name, Checked(name, args, options), options)
    {
        var stack = Deployment.Instance.StackName;
        var ready = args.Deployments[0].Args.Platform.RunPrometheus(new(name, this, args.Port)
        {
            Deployments = args.Deployments,
            Files = Output.All(args.Deployments.Select(d => (Input<DateTimeOffset?>)d.CertificatesEnd)).Apply(ends => PrometheusFiles.Of(
                [.. args.Deployments.Zip(ends, (d, end) => ((NodePlatform)d.Args.Platform, new WatchedDeployment(stack, d.Plan, d.Args.Settings) { CertificatesEnd = end }))])),
        });
        Address = ready.Apply(_ => string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{args.Port}"));
        Dashboard = Address.Apply(address => $"{address}/consoles/{DashboardPage.Name}");
        RegisterOutputs();
    }

    /// <summary>Where its pages and its API are, known once it answers.</summary>
    [Output("address")]
    public Output<string> Address { get; private set; }

    /// <summary>A page with the dashboard's panels, drawn as time goes by.</summary>
    [Output("dashboard")]
    public Output<string> Dashboard { get; private set; }

    private static PrometheusServerArgs Checked(string name, PrometheusServerArgs args, ComponentResourceOptions? options)
    {
        if (args.Deployments.IsDefaultOrEmpty)
        {
            DeploymentRules.Refuse(name, [new("deployments", Found: null, "must have at least one") { Code = "missing" }]);
        }

        var first = args.Deployments[0];
        DeploymentRules.Refuse(name,
        [
            .. first.Args.Platform.CheckOptions(options),
            .. from deployment in args.Deployments
               from error in WatchingRules.Validate(deployment.Args.Platform, deployment.Args.Settings.Monitoring, args.Port)
                   .Concat(WatchingRules.Validate(deployment.Args.Platform, first.Plan.Deployment, first.Args.Platform))
               select error.Under(deployment.Plan.Deployment),
            .. DeploymentSet.OfProgram.Add(name, args.Port),
        ]);
        return args;
    }
}
