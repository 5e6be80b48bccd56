using System.Globalization;
using System.Xml.Linq;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Rendering.Html;

/// <summary>Renders a verification report as one self-contained HTML page.</summary>
internal static class HtmlReport
{
    public static string Write(VerificationReport report)
    {
        var title = $"{DisplayText.TitleOf(report)}: {Verdict(report.Passed)}";
        var sections = report.Deployments.Select((d, index) => DeploymentSection.Of(d.Key, d.Value, index));
        return HtmlPage.Write(title, report.At, report.Version, Header(report), sections);
    }

    private static string Verdict(bool passed) => passed ? "passed" : "failed";

    private static XElement Header(VerificationReport report) => Element.Of("header", Verdict(report.Passed),
        Element.Of("p", "eyebrow", DisplayText.TitleOf(report)),
        Element.Of("h1", "", report.Passed ? "Passed" : "Failed"),
        Element.Of("p", "lead", string.Join(" · ", Counts(report))),
        FailureList(report));

    private static XElement? FailureList(VerificationReport report)
    {
        var items = new List<XElement>();
        foreach (var (name, deployment) in report.Deployments)
        {
            foreach (var (failed, detail) in deployment.Failures)
                items.Add(Element.Of("li", "", Element.Of("strong", "", $"{name}: {failed}"), " ", detail));
        }

        return items.Count == 0 ? null : Element.Of("ul", "failures", items);
    }

    private static IEnumerable<string> Counts(VerificationReport report)
    {
        yield return DisplayText.Count(report.Deployments.Count, "deployment");
        yield return PassedCount("check", [.. report.Deployments.Values.SelectMany(d => d.Checks).Select(c => c.Status)]);
        var drills = report.Deployments.Values.SelectMany(d => d.Drills).Select(d => d.Status).ToList();
        if (drills.Count > 0)
            yield return PassedCount("drill", drills);
        var workloads = report.Deployments.Values.SelectMany(d => d.Workloads).Select(w => w.Status).ToList();
        if (workloads.Count > 0)
            yield return PassedCount("workload", workloads);
    }

    private static string PassedCount(string thing, List<VerificationStatus> all)
    {
        var applicable = all.Count(s => s != VerificationStatus.NotApplicable);
        var passed = all.Count(s => s == VerificationStatus.Passed);
        return string.Create(CultureInfo.InvariantCulture, $"{passed} of {DisplayText.Count(applicable, thing)} passed");
    }
}
