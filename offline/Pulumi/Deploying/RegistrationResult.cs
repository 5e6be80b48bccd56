namespace Pulumi;

/// <summary>The answer to a registration.</summary>
/// <param name="Succeeded">False if the resource failed or was skipped under <c>--continue-on-error</c>.</param>
internal sealed record RegistrationResult(string Urn, string? Id, Dictionary<string, WireValue> State, bool Succeeded = true);
