namespace RedisInfra.Backups;

/// <summary>Something that a run cannot do. It fails the run, unless the user has named its part.</summary>
/// <param name="Finding">What would be missing, without a full stop.</param>
/// <param name="Remedy">How to get a complete result, as a sentence without its full stop.</param>
/// <param name="Code">The message's code, in brackets.</param>
internal sealed record Omission(DataParts Part, string Finding, string Remedy, string Code)
{
    public static Omission ModuleData { get; } = new(
        DataParts.ModuleData,
        "the source has module data outside keys, such as search indexes, which cannot be loaded",
        "Save the definitions of the indexes, and create them again afterwards",
        "[module-data-skipped]");

    public static Omission UnreadLibraries { get; } = new(
        DataParts.Functions,
        "may have function libraries, and refuses FUNCTION DUMP",
        "Allow `+function|dump` for this user",
        "[functions-skipped]");

    /// <summary>Warns of the omission if the user has left its part out.</summary>
    /// <param name="subject">The source or the deployment.</param>
    /// <exception cref="BackupException">The user has not left the part out.</exception>
    public void RequireConsent(string subject, DataParts leftOut, Action<string>? warn)
    {
        if (!leftOut.HasFlag(Part))
            throw Refusal(subject);
        warn?.Invoke($"{subject}: {Finding} {Code}");
    }

    public BackupException Refusal(string subject) =>
        new($"{subject}: {Finding}. {Remedy}. To go on without that part, add {LeaveOut.OptionsFor(Part)} {Code}");
}
