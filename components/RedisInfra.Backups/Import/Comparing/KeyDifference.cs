using System.IO.Hashing;
using RedisInfra.Client;

namespace RedisInfra.Backups;

/// <summary>Says how a key differs between a source and a deployment, or why that is not known.</summary>
internal static class KeyDifference
{
    public const string Missing = "is missing";
    public const string Extra = "is not in the source";
    public const string OtherType = "has another type";
    public const string OtherExpiry = "has another expiry time";
    public const string OtherValue = "has another value";
    public const string OtherFieldExpiry = "has a field with another expiry time";

    public const string Undecodable = "is a module's value that the two servers serialize differently";
    public const string Changing = "kept changing on both sides";
    public const string TooLargeToRead = "is too large for the source to send at once, and cannot be read in parts";
    public const string TooLargeToDecode = "has a part that is too large for this process's memory";

    /// <summary>Allows for the servers' clocks, and for the time in transit of a TTL that was read as a duration.</summary>
    public const long ClockToleranceMilliseconds = 2000;

    /// <summary>The most expiry times of a hash's fields that are held at once.</summary>
    private const int FieldsPerPass = 500_000;

    /// <summary>Returns whether a finding leaves it open if the key differs.</summary>
    public static bool IsUndecided(string? finding) => finding is Undecodable or Changing or TooLargeToRead or TooLargeToDecode;

    public static bool IsWrongType(RefusedException refused) => refused.Message.StartsWith("WRONGTYPE", StringComparison.Ordinal);

    public static bool AreClose(long? left, long? right, long tolerance) => Math.Abs((left ?? 0) - (right ?? 0)) <= tolerance;

    /// <summary>Returns null if the key is the same on both sides.</summary>
    /// <param name="now">Unix time in milliseconds, after both were read.</param>
    /// <param name="tolerance">By how many milliseconds the expiry times may differ.</param>
    public static string? Between(KeyReading source, KeyReading target, long now, long tolerance)
    {
        var soon = now + ClockToleranceMilliseconds;
        try
        {
            if (target.Length == 0)
                return IsGone(source, soon) ? null : Missing;
            if (source.Length == 0)
                return IsGone(target, soon) ? null : Extra;
            var hasSameBytes = source.HasSameBytes(target);
            if (!hasSameBytes && !ValueDigest.HaveSameType(source.Entry, target.Entry))
                return OtherType;
            if (!AreClose(source.Entry.ExpiresAt, target.Entry.ExpiresAt, tolerance))
                return OtherExpiry;
            return hasSameBytes ? null : BetweenContents(source, target, soon, tolerance);
        }
        catch (Exception e) when (KeyReading.IsTooLarge(e))
        {
            return TooLargeToDecode;
        }
    }

    private static string? BetweenContents(KeyReading source, KeyReading target, long soon, long tolerance) =>
        ValueDigest.HaveSameContents((source.Entry, source.Pieces), (target.Entry, target.Pieces), soon) switch
        {
            null => Undecodable,
            false => OtherValue,
            true => HaveSameFieldExpiries(source, target, soon, tolerance) ? null : OtherFieldExpiry,
        };

    private static bool HaveSameFieldExpiries(KeyReading source, KeyReading target, long now, long tolerance)
    {
        IEnumerable<(ulong Name, long At)> ExpiriesOf(KeyReading hash) =>
            FieldsOf(hash).Where(field => field.ExpiresAt > now).Select(field => (XxHash3.HashToUInt64(field.Name), field.ExpiresAt!.Value));

        if (!HasElementTtls(source) && !HasElementTtls(target))
            return true;
        var passes = 1 + (ulong)(ExpiriesOf(source).LongCount() / FieldsPerPass);
        for (var pass = 0UL; pass < passes; pass++)
        {
            var theirs = new Dictionary<ulong, long>();
            foreach (var (name, at) in ExpiriesOf(source).Where(field => field.Name % passes == pass))
                theirs[name] = at;
            var ours = ExpiriesOf(target).Where(field => field.Name % passes == pass);
            if (!ours.All(field => theirs.Remove(field.Name, out var at) && AreClose(at, field.At, tolerance)) || theirs.Count > 0)
                return false;
        }

        return true;
    }

    private static bool HasElementTtls(KeyReading key) => key.Entry.HasFieldTtls || key.Entry.HasMemberTtls;

    private static IEnumerable<HashField> FieldsOf(KeyReading hash) =>
        HasElementTtls(hash) ? hash.Pieces.SelectMany(piece => HashField.Read(piece.Value)) : [];

    private static bool IsGone(KeyReading key, long at) => key.Length == 0
        || key.Entry.ExpiresAt <= at
        || (HasElementTtls(key) && FieldsOf(key).All(field => field.ExpiresAt <= at));
}
