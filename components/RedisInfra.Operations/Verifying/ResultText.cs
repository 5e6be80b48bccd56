using System.Globalization;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Formats verification results in the same way for both engines.</summary>
internal static class ResultText
{
    public static string Of(VerificationStatus status) =>
        status == VerificationStatus.NotApplicable ? "not applicable" : status.ToString().ToLowerInvariant();

    /// <summary>Formats a measured value with its unit, or <c>-</c> if nothing was measured.</summary>
    public static string Of(DrillNumber number, double? value) =>
        value is { } v ? v.ToString(number.IsTime ? "#,0 ms" : "#,0.#", CultureInfo.InvariantCulture) : "-";

    /// <summary>Formats a drill's status.</summary>
    public static string Of(DrillResult drill) => drill.Inconclusive is true ? "inconclusive" : Of(drill.Status);

    /// <summary>Formats the text that follows a measured value. It is empty if there is no limit.</summary>
    public static string LimitSuffix(DrillNumber number, double? limit) => limit is null ? "" : $" (limit {Of(number, limit)})";

    /// <summary>Lists the given measurements and all that have a limit, each after a comma.</summary>
    public static string FiguresOf(DrillResult drill, params DrillNumber[] always) => string.Concat(
        from number in DrillNumber.All
        let limit = number.LimitIn(drill)
        where number.Of(drill) is not null && (limit is not null || always.Contains(number))
        let title = number == DrillNumber.Lost ? "lost by the application" : number.Title.ToLowerInvariant()
        select $", {title} {Of(number, number.Of(drill))}{LimitSuffix(number, limit)}");

    /// <summary>Says how many acknowledged writes a drill lost, because a drill can pass despite a loss. Returns null if it lost none.</summary>
    public static string? LossOf(DrillResult drill)
    {
        if (drill.TotalLost is not > 0)
            return null;
        var outcome = drill.HasEvictions ? "evicted or lost" : "lost";
        return string.Create(CultureInfo.InvariantCulture, $"{drill.TotalLost} of {drill.TotalAcknowledged} acknowledged writes {outcome}");
    }
}
