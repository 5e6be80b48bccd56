namespace RedisInfra.Topology;

/// <summary>A setting that can't be accepted, in words that help.</summary>
/// <param name="Path">The setting's path, as it is written in the stack file.</param>
/// <param name="Found">What was found there, as text; null where nothing was.</param>
/// <param name="Message">What is wrong, what is allowed, and what to write instead.</param>
public sealed record SettingError(string Path, string? Found, string Message)
{
    /// <summary>A stable name for the rule that was broken, such as <c>out-of-range</c>; null if the rule has none.</summary>
    /// <remarks>It takes no part in equality or <see cref="ToString"/>, so an error equals one constructed without it.</remarks>
    public string? Code { get; init; }

    /// <summary>The same, where this path is one within another. An empty path is that other itself.</summary>
    public SettingError Under(string parent) => this with { Path = Path.Length == 0 ? parent : $"{parent}.{Path}" };

    /// <summary>Returns the line that is printed for this error: <see cref="ToString"/>, followed by the code.</summary>
    public string Describe() => (this with { Message = MessageCode.Append(Message, Code) }).ToString();

    public bool Equals(SettingError? other) => other is not null && (Path, Found, Message) == (other.Path, other.Found, other.Message);

    public override int GetHashCode() => HashCode.Combine(Path, Found, Message);

    public override string ToString() => Found is null ? $"{Path}: {Message}" : $"{Path}: {Found}: {Message}";
}
