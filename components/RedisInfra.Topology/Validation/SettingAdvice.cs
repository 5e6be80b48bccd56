namespace RedisInfra.Topology;

/// <summary>A note or warning about a valid setting.</summary>
/// <param name="Path">The setting's path, as it is written in the stack file.</param>
/// <param name="Message">The setting's consequence, and an alternative.</param>
/// <param name="IsWarning">True for a warning about a risk, false for a note that explains a choice.</param>
public sealed record SettingAdvice(string Path, string Message, bool IsWarning)
{
    public override string ToString() => $"{Path}: {Message}";
}
