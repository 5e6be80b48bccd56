using System.CommandLine;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Components;
using RedisInfra.Engine.Manifests;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra monitor</c>: writes Prometheus alerts, a scrape configuration and a Grafana dashboard.</summary>
internal static class MonitorCommand
{
    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var output = new Option<string>("--out", "-o") { Description = "The directory to write to", HelpName = "DIR", Required = true };
        var command = new Command("monitor", "Write Prometheus alerts, a scrape configuration and a Grafana dashboard. Nothing is deployed") { output };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var (session, finder) = await common.OpenAsync(parsed, services, stop);
            return await RunAsync(session, finder, parsed.GetValue(output)!, stop);
        });
        return command;
    }

    private static async Task<int> RunAsync(Session session, StackFinder finder, string output, CancellationToken stop)
    {
        var (_, config) = session.ReadConfiguration();
        var running = config.Deployments.Any(d => d.Settings.Tls.Enabled) ? await RunningAsync(session, finder, stop) : [];
        var watched = config.Deployments.Where(d => d is { Platform: NodePlatform, Settings.Monitoring.Enabled: true })
            .Select(d => (Platform: (NodePlatform)d.Platform, Deployment: Describe(session.Stack, d, running)))
            .ToList();
        if (watched.Count == 0)
            throw CommandException.Usage("monitoring-disabled", $"stack '{session.Stack}' has no nodes with an exporter: set `monitoring: {{ enabled: true }}` for a deployment, or under redisinfra:defaults");

        var alerts = PrometheusFiles.AlertsOf(watched.Select(w => w.Deployment));
        var scrapeJobs = new JsonArray([.. watched.Select(w => w.Platform.ScrapeJobOf(w.Deployment))]);
        var directory = session.Services.PathOf(output);
        new RenderDirectory(directory).Write(
        [
            new("alerts.yml", YamlText.Of(alerts)),
            new("scrape.yml", YamlText.Of(new() { ["scrape_configs"] = scrapeJobs })),
            new("dashboard.json", RunJson.Text(Dashboard.ToJson()) + "\n"),
        ]);
        var terminal = session.Services.Terminal.Out;
        terminal.WriteLine($"{directory}: alerts.yml for Prometheus' `rule_files`, scrape.yml for its `scrape_config_files`, dashboard.json for Grafana");
        return ExitCodes.Done;
    }

    private static WatchedDeployment Describe(string stack, DeploymentConfig deployment, IEnumerable<RunningDeployment> running)
    {
        var certificates = running.FirstOrDefault(r => r.Name == deployment.Name)?.Certificates;
        return deployment.Watch(stack) with
        {
            CertificatesEnd = certificates?.End,
        };
    }

    // Only the alert on the certificates' expiry needs the running deployments.
    private static async Task<IReadOnlyList<RunningDeployment>> RunningAsync(Session session, StackFinder finder, CancellationToken stop)
    {
        try
        {
            return (await finder.FindAsync(stop)).Deployments;
        }
        catch (CommandException e)
        {
            if (e.Code != StackFinder.NotDeployed)
                session.Warn($"the alerts do not cover the certificates' expiry: {e.Message}");
            return [];
        }
    }
}
