using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Generates the runbooks, to whose headings the alerts link.</summary>
internal static class AlertReference
{
    public static ReferencePage Create()
    {
        var page = new ReferencePage("Alert runbooks", "AlertRules.cs and the alerts that it lists", toDocs: "");
        page.Add("Whichever alert fired, first run `redisinfra diagnose DEPLOYMENT --stack STACK`, with the alert's labels. Then read its section, which\n"
            + "`explain` prints too. Other pages show how to [connect to a node](how-to/troubleshooting.md#connect-to-a-node),\n"
            + "[repair a deployment](how-to/troubleshooting.md#repair-a-deployment), [fail over by hand](how-to/troubleshooting.md#manual-failover),\n"
            + "[recover lost data](how-to/backups.md#recover-lost-data) and [change an alert](how-to/monitoring.md#change-or-disable-an-alert).");
        page.Add("`critical` needs attention now, `warning` can wait for working hours, and `info` needs no response. The sections quote the default thresholds.");
        foreach (var alert in AlertRules.All)
        {
            var wait = alert.Minutes > 0 ? $"after {Duration.Format(TimeSpan.FromMinutes(alert.Minutes))}" : "at once";
            var threshold = alert.Threshold > 0 ? string.Create(CultureInfo.InvariantCulture, $", threshold {alert.Threshold}") : "";
            page.Add($"## {alert.Name}");
            page.Add($"`{WireName.Of(alert.Severity)}`, {wait}{threshold}");
            page.Add(alert.DefaultRunbook);
        }

        return page;
    }
}
