using System.Globalization;

namespace RedisInfra.Operations;

/// <summary>
/// When a replaced password stops working. Files and servers list it as one more hash of the user, which no password has, so that it
/// is wherever the password is. password-ends.sh has the same format, and enforces it.
/// </summary>
/// <param name="Half">The <c>#</c> and the first half of the password's hash.</param>
internal sealed record PasswordEnd(string Half, DateTimeOffset At)
{
    private const string Mark = "00000000000000000000";
    private const int HalfLength = 33;

    /// <summary>Whether the password can never be used again.</summary>
    public bool IsRevocation => At == DateTimeOffset.UnixEpoch;

    public string Word => string.Create(CultureInfo.InvariantCulture, $"{Half}{Mark}{At.ToUnixTimeSeconds():D12}");

    public static PasswordEnd Of(string hash, DateTimeOffset at) => new(hash[..HalfLength], DateTimeOffset.FromUnixTimeSeconds(at.ToUnixTimeSeconds()));

    public static PasswordEnd RevocationOf(string hash) => Of(hash, DateTimeOffset.UnixEpoch);

    /// <summary>Returns null for a password's hash.</summary>
    public static PasswordEnd? Parse(string word)
    {
        var isEnd = word.Length == 65 && word.AsSpan(HalfLength).StartsWith(Mark, StringComparison.Ordinal);
        return isEnd && long.TryParse(word.AsSpan(HalfLength + Mark.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? Of(word, DateTimeOffset.FromUnixTimeSeconds(Math.Min(seconds, DateTimeOffset.MaxValue.ToUnixTimeSeconds())))
            : null;
    }

    public bool Concerns(string hash) => hash.StartsWith(Half, StringComparison.Ordinal);
}
