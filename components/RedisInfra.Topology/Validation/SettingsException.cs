using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>Reports all invalid settings of one run together.</summary>
public sealed class SettingsException(IEnumerable<SettingError> errors) : Exception
{
    public ImmutableArray<SettingError> Errors { get; } = [.. errors.Distinct()];

    public override string Message => string.Join(Environment.NewLine, Errors.Select(e => e.Describe()));
}
