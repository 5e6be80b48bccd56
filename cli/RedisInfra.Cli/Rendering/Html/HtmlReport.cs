using System.Globalization;
using System.Xml.Linq;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Rendering.Html;

/// <summary>Renders a verification report as one self-contained HTML page.</summary>
internal static class HtmlReport
{
    private static readonly string s_style = ReadStyle();

    public static string Write(VerificationReport report)
    {
        var head = Element.Of("head", "",
            Meta("charset", "utf-8"),
            Meta("name", "viewport", "width=device-width, initial-scale=1"),
            Meta("name", "color-scheme", "light dark"),
            Meta("http-equiv", "Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'"),
            Element.Of("title", "", $"{DisplayText.TitleOf(report)}: {Verdict(report.Passed)}"),
            Element.Of("style", "", s_style));
        var sections = report.Deployments.Select((d, index) => DeploymentSection.Of(d.Key, d.Value, index));
        var body = Element.Of("body", "", Element.Of("main", "", Header(report), sections, Footer(report)));
        var page = Element.Of("html", "", Element.Attribute("lang", "en"), head, body);
        return $"<!DOCTYPE html>{Environment.NewLine}{page.ToString(SaveOptions.DisableFormatting)}{Environment.NewLine}";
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

    private static XElement Footer(VerificationReport report)
    {
        var at = report.At is { } time ? time.UtcDateTime.ToString("d MMMM yyyy, HH:mm 'UTC'", CultureInfo.InvariantCulture) : null;
        var version = report.Version is null ? "redisinfra" : $"redisinfra {report.Version}";
        return Element.Of("footer", "", string.Join(" · ", new[] { at, version }.OfType<string>()));
    }

    private static XElement Meta(string kind, string name, string? content = null) => new(
        "meta", Element.Attribute(kind, name), content is null ? null : Element.Attribute("content", content));

    private static string ReadStyle() => EmbeddedText.Read(typeof(HtmlReport).Assembly, "report.css");
}
