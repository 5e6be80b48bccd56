using System.Globalization;
using RedisInfra.Engine.Core;
using RedisInfra.Operations;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Rendering;

/// <summary>Formats operations, durations and counts for display.</summary>
internal static class DisplayText
{
    public static string Of(OperationKind kind) => kind.ToString().ToLowerInvariant();

    public static string Done(OperationKind kind) => kind switch
    {
        OperationKind.Repair => "repaired",
        OperationKind.Same => "unchanged",
        OperationKind.Keep => "kept",
        _ => Of(kind) + "d",
    };

    public static string Mark(OperationKind kind) => kind switch
    {
        OperationKind.Create => "+",
        OperationKind.Delete => "-",
        OperationKind.Replace => "±",
        OperationKind.Repair => "!",
        _ => "~",
    };

    public static string Colour(OperationKind kind) => kind switch
    {
        OperationKind.Create => "green",
        OperationKind.Delete or OperationKind.Replace => "red",
        _ => "yellow",
    };

    public static string Of(TimeSpan elapsed) => string.Create(CultureInfo.InvariantCulture, $"{elapsed.TotalSeconds:0.0} s");

    /// <summary>Formats an approximate age, such as <c>5 min</c>.</summary>
    public static string Age(TimeSpan age) => age switch
    {
        { TotalMinutes: < 1 } => "just now",
        { TotalHours: < 1 } => string.Create(CultureInfo.InvariantCulture, $"{age.TotalMinutes:0} min"),
        { TotalDays: < 2 } => string.Create(CultureInfo.InvariantCulture, $"{age.TotalHours:0} h"),
        _ => string.Create(CultureInfo.InvariantCulture, $"{age.TotalDays:0} days"),
    };

    public static string Of(VerificationStatus status) => ResultText.Of(status);

    public static string Of(DrillNumber number, double? value) => ResultText.Of(number, value);

    public static string TitleOf(VerificationReport report) =>
        report.Stack is null ? "Redis verification" : $"Redis verification of stack {report.Stack}";

    /// <summary>Formats a measurement with its unit, or as <c>-</c> if it was not measured.</summary>
    public static string Of(WorkloadNumber number, WorkloadResult result) =>
        number.Of(result) is { } v ? v.ToString("#,0.#", CultureInfo.InvariantCulture) + number.Unit : "-";

    /// <summary>Returns the measurements that at least one of the workloads has, which are the columns of a workload table.</summary>
    public static List<WorkloadNumber> MeasuredBy(IEnumerable<WorkloadResult> workloads) =>
        [.. WorkloadNumber.All.Where(number => workloads.Any(workload => number.Of(workload) is not null))];

    /// <summary>Formats a count with its noun, such as <c>1 check</c> or <c>2 checks</c>.</summary>
    public static string Count(int count, string thing) => Topology.Plural.Count(count, thing);

    /// <summary>Formats counts such as <c>2 created, 1 deleted</c>. Returns <paramref name="nothing"/> if all are 0.</summary>
    public static string Counts(Func<OperationKind, int> count, Func<OperationKind, string> word, string nothing)
    {
        OperationKind[] displayOrder =
        [
            OperationKind.Create, OperationKind.Update, OperationKind.Replace, OperationKind.Repair,
            OperationKind.Delete, OperationKind.Keep, OperationKind.Same,
        ];
        var parts = displayOrder.Where(kind => count(kind) > 0).Select(kind => $"{count(kind)} {word(kind)}").ToList();
        return parts.Count == 0 ? nothing : string.Join(", ", parts);
    }

    /// <summary>Formats the last line of an update or a destroy, such as <c>Done: 2 created in 1.5 s</c>.</summary>
    public static string Summary(Outcome outcome, TimeSpan elapsed) => $"Done: {Counts(outcome.Count, Done, "nothing")} in {Of(elapsed)}";
}
