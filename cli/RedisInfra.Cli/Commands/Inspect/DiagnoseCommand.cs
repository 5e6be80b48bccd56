using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Cli.Rendering.Html;
using RedisInfra.Engine;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra diagnose</c>: finds out why a deployment is slow, full or failing.</summary>
internal static class DiagnoseCommand
{
    private const int Schema = 1;

    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var choice = new DeploymentChoice();
        var json = new Option<bool>("--json") { Description = "Print JSON (docs/reference/json.md#diagnosisreport)" };
        var html = new Option<string?>("--html")
        {
            Description = "Also write a single HTML page with a timeline and charts",
            HelpName = "FILE",
        };
        var exact = new Option<bool>("--exact")
        {
            Description = "Measure every key in the newest backup, instead of a sample of the live keys",
        };
        var from = BackupLocationOption.Option("--from", "Implies --exact, and says where the backups are stored");
        var command = new Command("diagnose", "Find out why a deployment is slow, full or failing. Exit 1 if a finding is critical")
        {
            json, html, exact, from,
        };
        choice.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var page = ReportFile<DiagnosisReport>.Open(html, parsed, services, DiagnosisPage.Write);
            page?.RequireWritable();
            var (session, stack) = await common.FindAsync(parsed, services, stop);
            var diagnosis = new StackDiagnosis(session, choice.Narrow(parsed, stack))
            {
                ReadsBackups = parsed.GetValue(exact) || parsed.GetValue(from) is not null,
                BackupLocation = parsed.GetValue(from),
            };
            var statuses = (await StackStatus.OpenAsync(session, diagnosis.Stack, flushAge: Recency.Remembered)).ReadAsync(stop);
            var report = await diagnosis.RunAsync(statuses, stop);
            if (parsed.GetValue(json))
                services.Terminal.Out.WriteLine(ToJson(report));
            else
                DiagnosisText.Write(report, session.Console, services.Terminal.Out);
            if (page is not null)
                await page.WriteAsync(report, stop);
            return report.Findings.Any(finding => finding.Severity is Severity.Critical) ? ExitCodes.Failed : ExitCodes.Done;
        });
        return command;
    }

    public static string ToJson(DiagnosisReport report)
    {
        var document = JsonSerializer.SerializeToNode(report, StackStatus.Json)!.AsObject();
        document.Insert(0, "schema", JsonValue.Create(Schema));
        return RunJson.Text(document);
    }
}
