namespace RedisInfra.DayTwo;

/// <summary>Shows the lines of a verifier's log as if its command ran in this process.</summary>
internal sealed class PodReport(Action<string> print, Action<string> warn, Action<string> progress)
{
    public const string WarningPrefix = "warning: ";
    public const string ErrorPrefix = "error: ";

    private readonly List<string> _errors = [];

    /// <summary>The lines of the error that ended the command.</summary>
    public IReadOnlyList<string> Errors => _errors;

    /// <summary>Whether the verifier has refused its arguments. The rest of such a log is its help text, which is not shown.</summary>
    public bool IsFromOtherRelease { get; private set; }

    public void Print(string line) => print(line);

    public void Warn(string line) => warn(line);

    public void Show(IReadOnlyList<string> lines)
    {
        IsFromOtherRelease |= lines.Any(line => line.Contains($"'{BackupCronJob.ProtocolOption}'", StringComparison.Ordinal));
        foreach (var line in IsFromOtherRelease ? [] : lines)
        {
            if (line.StartsWith(JobLog.ProgressPrefix, StringComparison.Ordinal))
                progress(line[JobLog.ProgressPrefix.Length..]);
            else if (line.StartsWith(WarningPrefix, StringComparison.Ordinal))
                warn(line[WarningPrefix.Length..]);
            else if (line.StartsWith(ErrorPrefix, StringComparison.Ordinal))
                _errors.Add(line[ErrorPrefix.Length..]);
            else if (!line.StartsWith($"{JobLog.ProgressTitle} (", StringComparison.Ordinal))
                print(line);
        }
    }
}
