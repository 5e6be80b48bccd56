using System.Globalization;
using System.Xml.Linq;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Rendering.Html;

/// <summary>Wraps content in a self-contained HTML page, which loads nothing and runs no script.</summary>
internal static class HtmlPage
{
    private static readonly string s_style = EmbeddedText.Read(typeof(HtmlPage).Assembly, "report.css");

    public static string Write(string title, DateTimeOffset? at, string? version, params object?[] content)
    {
        var head = Element.Of("head", "",
            Meta("charset", "utf-8"),
            Meta("name", "viewport", "width=device-width, initial-scale=1"),
            Meta("name", "color-scheme", "light dark"),
            Meta("http-equiv", "Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'"),
            Element.Of("title", "", title),
            Element.Of("style", "", s_style));
        var body = Element.Of("body", "", Element.Of("main", "", content, Footer(at, version)));
        var page = Element.Of("html", "", Element.Attribute("lang", "en"), head, body);
        return $"<!DOCTYPE html>{Environment.NewLine}{page.ToString(SaveOptions.DisableFormatting)}{Environment.NewLine}";
    }

    private static XElement Footer(DateTimeOffset? at, string? version)
    {
        var time = at?.UtcDateTime.ToString("d MMMM yyyy, HH:mm 'UTC'", CultureInfo.InvariantCulture);
        var program = version is null ? "redisinfra" : $"redisinfra {version}";
        return Element.Of("footer", "", string.Join(" · ", new[] { time, program }.OfType<string>()));
    }

    private static XElement Meta(string kind, string name, string? content = null) => new(
        "meta", Element.Attribute(kind, name), content is null ? null : Element.Attribute("content", content));
}
