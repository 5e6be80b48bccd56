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
}
