using System.Collections.Immutable;
using System.CommandLine;
using RedisInfra.Cli.Rendering;
using RedisInfra.Cli.Rendering.Html;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Commands;

/// <summary>Options that name files for a verification's report.</summary>
internal sealed class ReportOptions
{
    private readonly Option<string?> _html = new("--html")
    {
        Description = "Write the report as a single HTML page with drill timelines",
        HelpName = "FILE",
    };

    private readonly Option<string?> _markdown = new("--markdown")
    {
        Description = "Write the report as Markdown, for a pull request",
        HelpName = "FILE",
    };

    private readonly Option<string?> _junit = new("--junit")
    {
        Description = "Write the report as JUnit XML, for a CI server",
        HelpName = "FILE",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_html);
        command.Options.Add(_markdown);
        command.Options.Add(_junit);
    }

    /// <summary>Returns the requested report files, after checking that each is writable.</summary>
    /// <param name="more">Further files, from the command's own options.</param>
    public ImmutableArray<ReportFile<VerificationReport>> Open(ParseResult parsed, Services services, params ReadOnlySpan<ReportFile<VerificationReport>> more)
    {
        var files = ImmutableArray.CreateBuilder<ReportFile<VerificationReport>>();
        files.AddRange(more);
        (Option<string?>, Func<VerificationReport, string>)[] formats =
            [(_html, HtmlReport.Write), (_markdown, MarkdownReport.Write), (_junit, JUnitReport.Write)];
        foreach (var (option, render) in formats)
        {
            if (ReportFile<VerificationReport>.Open(option, parsed, services, render) is { } file)
                files.Add(file);
        }

        foreach (var file in files)
            file.RequireWritable();
        return files.ToImmutable();
    }
}
