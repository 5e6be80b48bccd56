using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Generates the table of the Prometheus alerts.</summary>
internal static class AlertReference
{
    public static ReferencePage Create()
    {
        var page = new ReferencePage("Alerts", "AlertRules.cs");
        page.Add("`critical` needs attention now, `warning` can wait for working hours, and `info` needs no response. \"For\" is how long the condition must hold.\n"
            + "Each alert's runbook gives the unit of its threshold. [Monitoring](../how-to/monitoring.md#change-or-disable-an-alert) shows how to change or disable an alert.");
        page.AddTable(["Alert", "Severity", "For", "Default threshold"], AlertRules.All.Select(alert => new[]
        {
            $"[{alert.Name}](../runbooks.md#{alert.Name.ToLowerInvariant()})",
            WireName.Of(alert.Severity),
            alert.Minutes > 0 ? Duration.Format(TimeSpan.FromMinutes(alert.Minutes)) : "",
            alert.Threshold > 0 ? alert.Threshold.ToString(CultureInfo.InvariantCulture) : "",
        }));
        return page;
    }
}
