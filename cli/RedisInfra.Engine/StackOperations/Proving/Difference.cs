namespace RedisInfra.Engine;

/// <summary>A setting that differs between the verified stack and the stack to deploy.</summary>
/// <param name="From">The verified value, or null for the platform's default.</param>
/// <param name="To">The value to deploy.</param>
internal sealed record Difference(string Path, string? From, string? To)
{
    /// <summary>Whether the proof is valid despite this difference.</summary>
    public required bool IsProven { get; init; }

    /// <summary>Why the proof does not cover the difference. Empty if <see cref="IsProven"/> is true.</summary>
    public string Refusal { get; init; } = "";
}
