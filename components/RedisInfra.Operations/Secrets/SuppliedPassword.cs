using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>A password from the stack file or the program, and the one before it if that is supplied too.</summary>
/// <param name="previous">A vault that has never rotated gives null or an empty text.</param>
internal sealed class SuppliedPassword(string current, string? previous)
{
    /// <summary>Stands for an output that a preview does not know. No valid password has a space.</summary>
    public static SuppliedPassword Unknown { get; } = new("not known yet", previous: null);

    public string Current => current;

    /// <summary>Returns the password and the previous one's hash, in the order of <see cref="AcceptedPasswords"/>.</summary>
    public ImmutableArray<string> ToAccepted()
    {
        if (string.IsNullOrEmpty(previous))
            return [current];
        var hash = AcceptedPasswords.HashOf(previous);
        return [current, hash, hash];
    }
}
