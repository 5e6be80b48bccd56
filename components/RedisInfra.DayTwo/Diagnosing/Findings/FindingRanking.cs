namespace RedisInfra.DayTwo;

/// <summary>Makes one finding of each incident, and orders the findings by their harm and their age.</summary>
internal static class FindingRanking
{
    private const int MaxEffects = 6;

    public static IEnumerable<Finding> Order(IEnumerable<Finding> findings, DateTimeOffset now) => findings
        .OrderBy(finding => finding.Harm >= Harm.Standing)
        .ThenBy(finding => finding.Severity)
        .ThenBy(finding => finding.Harm is Harm.Risk)
        .ThenBy(finding => now - finding.LastSeen > Recency.Ongoing)
        .ThenBy(finding => finding.Harm)
        .ThenByDescending(finding => finding.LastSeen ?? now);

    /// <summary>Moves each effect into the evidence of its cause, which then ranks as high as its worst effect.</summary>
    public static IEnumerable<Finding> Combine(IEnumerable<Finding> findings, DateTimeOffset now)
    {
        var aged = findings.Select(each => now - each.LastSeen > Recency.Recent ? each with { Severity = Severity.Past } : each);

        // The first finding of an incident is its cause.
        var incidents = Order(aged, now).Select(finding => new List<Finding> { finding }).ToList();
        foreach (var incident in incidents)
        {
            while (incidents.Find(other => other != incident && IsCause(incident, other, now)) is { } effects)
            {
                incident.AddRange(effects);
                effects.Clear();
            }
        }

        return incidents.Where(incident => incident.Count > 0).Select(incident => Merge(incident, now));
    }

    private static bool IsCause(List<Finding> incident, List<Finding> other, DateTimeOffset now)
    {
        if (other is not [var effect, ..])
            return false;

        // What had ended well before cannot be the cause.
        return incident.Exists(cause => cause.Explains(effect) && (effect.LastSeen ?? now) - (cause.LastSeen ?? now) <= Recency.Ongoing);
    }

    private static Finding Merge(List<Finding> incident, DateTimeOffset now)
    {
        var worst = Order(incident, now).First();
        var effects = Order(incident.Skip(1), now).Where(effect => effect.Harm is not Harm.None).Take(MaxEffects);
        return incident[0] with
        {
            Severity = worst.Severity,
            Harm = worst.Harm,
            LastSeen = worst.LastSeen,
            Evidence = [.. incident[0].Evidence, .. effects.Select(effect => $"{effect.Summary} [{effect.Code}]")],
        };
    }
}
