using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Checks that the management plane of a managed service reports the planned state.</summary>
/// <remarks>
/// <para>On Azure, the management API describes the service as it was planned.</para>
/// </remarks>
internal sealed class ServiceStateCheck(TimeProvider time) : Check("service")
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(60);

    public override Applicability ApplicabilityTo(RunningDeployment deployment) => deployment.Service switch
    {
        null => Applicability.No("the deployment is not a managed service"),
        { Show: null, Observed: null } => Applicability.No("the platform provides no way to query the service's state"),
        _ => Applicability.Yes,
    };

    /// <summary>Reads the service's state, and lists its differences from the plan. If the query fails, the state is null and the problem says why.</summary>
    public async Task<(ImmutableSortedDictionary<string, string>? State, ImmutableArray<StatusProblem> Problems)> ReadAsync(RunningService service)
    {
        if (service.Observed is { } observed)
            return (observed, [.. Differences(service, observed)]);

        var query = await ShellProcess.ReadAsync(service.Show!, s_timeout, time, CancellationToken.None);
        if (!query.Succeeded)
            return (null, [new(
                $"cannot query the service (its CLI must be installed and signed in): {query.Failure}",
                Code: "service-query-failed")]);
        try
        {
            var state = Parse(query.Output);
            return (state, [.. Differences(service, state)]);
        }
        catch (JsonException e)
        {
            return (null, [new($"the service's answer can't be read: {e.Message}", Code: "service-answer-invalid")]);
        }
    }

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var service = context.Deployment.Service!;
        var (state, problems) = await ReadAsync(service);
        var messages = problems.Select(problem => problem.Message).ToImmutableArray();
        if (state is null)
            return new Finding(messages, "");

        // The summary also lists the properties that the service reports but the plan does not specify.
        var reported = service.Expected.Concat(state.Where(s => !service.Expected.ContainsKey(s.Key)));
        return new Finding(messages, string.Join(", ", reported.Where(e => e.Value.Length > 0).Select(e => $"{e.Key} {e.Value}")));
    }

    private static IEnumerable<StatusProblem> Differences(RunningService service, ImmutableSortedDictionary<string, string> state)
    {
        foreach (var (property, planned) in service.Expected)
        {
            var found = state.GetValueOrDefault(property, "");
            if (!string.Equals(found, planned, StringComparison.OrdinalIgnoreCase))
                yield return new($"{property} is {(found.Length > 0 ? found : "missing")}, planned {planned}");
        }
    }

    // The output is a sequence of flat JSON objects.
    private static ImmutableSortedDictionary<string, string> Parse(string output)
    {
        var state = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(output), new JsonReaderOptions { AllowMultipleValues = true });
        while (reader.Read())
        {
            using var document = JsonDocument.ParseValue(ref reader);
            if (document.RootElement.ValueKind != JsonValueKind.Object)
                throw new JsonException("an object was expected");
            foreach (var property in document.RootElement.EnumerateObject())
                state[property.Name] = property.Value.ValueKind == JsonValueKind.Null ? "" : property.Value.ToString();
        }

        return state.ToImmutable();
    }
}
