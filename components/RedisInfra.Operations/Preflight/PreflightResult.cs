using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The preflight's errors, advice and missing confirmations. Paths begin with the deployment's name.</summary>
internal sealed record PreflightResult
{
    /// <summary>The errors that stop the update.</summary>
    public ImmutableArray<SettingError> Errors { get; init; } = [];

    /// <summary>The update must not run until the user has agreed to these.</summary>
    public ImmutableArray<Confirmation> Unconfirmed { get; init; } = [];

    /// <summary>The losses that a platform's rules have found. <see cref="Preflight"/> asks for the consent to them.</summary>
    public ImmutableArray<DataLoss> Losses { get; init; } = [];

    public ImmutableArray<SettingAdvice> Advice { get; init; } = [];

    /// <summary>One for each planned deployment, if there are no errors.</summary>
    public ImmutableArray<DeploymentUpdate> Updates { get; init; } = [];

    public static PreflightResult Combine(IReadOnlyCollection<PreflightResult> results) => new()
    {
        Errors = [.. results.SelectMany(result => result.Errors)],
        Unconfirmed = [.. results.SelectMany(result => result.Unconfirmed)],
        Losses = [.. results.SelectMany(result => result.Losses)],
        Advice = [.. results.SelectMany(result => result.Advice)],
        Updates = [.. results.SelectMany(result => result.Updates)],
    };

    /// <summary>Returns this result with a parent path prepended to every path.</summary>
    public PreflightResult Under(string parent) => this with
    {
        Errors = [.. Errors.Select(error => error.Under(parent))],
        Advice = [.. Advice.Select(advice => advice with { Path = advice.Path.Length == 0 ? parent : $"{parent}.{advice.Path}" })],
    };
}
