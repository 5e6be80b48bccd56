using System.Globalization;
using RedisInfra.Backups;

namespace RedisInfra.DayTwo;

/// <summary>
/// Only a restore's pod can read how much disk space it needs. It then ends with that figure, and the Job is started
/// again with a larger <see cref="ScratchRequest"/>.
/// </summary>
internal static class ScratchShortage
{
    /// <summary>Tells the verifier how many bytes it may use.</summary>
    public const string Variable = "REDISINFRA_SCRATCH_BYTES";

    private const string Shortage = "the pod must request this many bytes of ephemeral-storage: ";

    /// <summary>Runs in the pod.</summary>
    /// <param name="granted">The value of <see cref="Variable"/>. Null if the Job would not be started again.</param>
    /// <exception cref="BackupException">The pod may not use that many bytes.</exception>
    public static void Require(long bytes, string? granted)
    {
        if (long.TryParse(granted, CultureInfo.InvariantCulture, out var allowed) && bytes > allowed)
            throw new BackupException(string.Create(CultureInfo.InvariantCulture, $"{Shortage}{bytes}"));
    }

    /// <summary>Returns the bytes that a failed pod has asked for, or null.</summary>
    public static long? FindIn(string log) => log.Split(Shortage) is [_, var rest]
        ? long.Parse(rest.Split('\n')[0], CultureInfo.InvariantCulture)
        : null;
}
