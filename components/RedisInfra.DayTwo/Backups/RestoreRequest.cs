using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Selects a backup or a moment, and says how it is loaded. The members are the options of <c>restore</c>.</summary>
internal sealed record RestoreRequest(string? Backup, string? Match, bool Overwrite, bool Convert)
{
    public DataParts LeavesOut { get; init; }

    /// <summary>The moment to restore from the archive; null to restore a backup.</summary>
    public RecoveryPoint? At { get; private init; }

    /// <summary>Another deployment's archive, as <c>STACK/DEPLOYMENT</c> or <c>STACK/DEPLOYMENT/OWNER</c>.</summary>
    public string? Archive { get; private init; }

    /// <summary>Returns the request with the values of <c>--at</c> and <c>--archive</c>, which may be missing.</summary>
    /// <exception cref="CommandException">A value is malformed, or conflicts with another.</exception>
    public RestoreRequest ToMoment(string? at, string? archive, TimeProvider time)
    {
        if (at is null)
            return archive is null ? this : throw CommandException.Usage("conflicting-options", "--archive: needs --at, such as --at latest");
        if (Backup is not null)
            throw CommandException.Usage("conflicting-options", "--at: chooses its backup itself. Remove --backup. For another deployment's archive, pass --archive");
        if (archive is not null && archive.Split('/') is not [not ("" or ".."), not ("" or ".."), .. [] or [not ""]])
            throw CommandException.Usage("no-archive", $"--archive {archive}: must be STACK/DEPLOYMENT or STACK/DEPLOYMENT/OWNER");
        var point = RecoveryPoint.Parse(at, time)
            ?? throw CommandException.Usage("invalid-time", $"--at {at}: is not a time. Write it like {RecoveryPoint.Examples}");
        if (point.OtherMeaning is { } other)
        {
            throw CommandException.Usage(
                "ambiguous-moment", $"--at {at}: {point.Ambiguity}. Pass --at {point} or --at {MomentText.Of(other)}");
        }

        return this with { At = point, Archive = archive };
    }

    /// <summary>Returns the request with <c>--at latest</c>.</summary>
    public RestoreRequest ToLatest() => this with { At = RecoveryPoint.Latest };

    /// <summary>Returns whether the backup or the archive is that of another deployment or stack.</summary>
    public bool NamesOtherThan(RunningDeployment target) =>
        (Archive ?? Backup)?.Split('/') is [var stack, var deployment, ..] && (stack, deployment) != (target.Stack, target.Name);

    /// <summary>Returns the request as options of the verifier.</summary>
    public IEnumerable<string> ToArguments()
    {
        if (Overwrite)
            yield return "--overwrite";
        if (Convert)
            yield return "--convert";
        if (Backup is not null)
            yield return $"--backup={Backup}";
        if (Match is not null)
            yield return $"--match={Match}";
        if (At is not null)
            yield return $"--at={At}";
        if (Archive is not null)
            yield return $"--archive={Archive}";
        foreach (var part in LeaveOut.NamesOf(LeavesOut))
            yield return $"{LeaveOut.Option}={part}";
    }
}
