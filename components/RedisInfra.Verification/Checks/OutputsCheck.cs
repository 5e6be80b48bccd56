using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Writes and reads as a plain client that has only <c>REDIS_URL</c>, once for each user. Unlike the client of
/// <see cref="ReadWriteCheck"/>, it does not look for the primary.
/// </summary>
/// <remarks>
/// <para>A plain client writes and reads at the address in <c>REDIS_URL</c>, which is the primary Service if there is one. Each user writes and deletes
/// one key under its own pattern, or only logs in if it may not <c>SET</c>. The check runs again after the drills.</para>
/// </remarks>
internal sealed class OutputsCheck() : Check(CheckName)
{
    public const string CheckName = "outputs";

    public override Applicability ApplicabilityTo(RunningDeployment deployment) => Applicability.OnlyIf(
        !deployment.Shape.HasPrimaryService || deployment.PrimaryService is not null,
        otherwise: "the outputs of an earlier release lack the primary Service's address; run an update [outputs-untested]");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var deployment = context.Deployment;
        var entry = deployment.PrimaryService is { } service
            ? deployment.PlannedPrimary with { Name = "the primary Service", Host = service.Host, Port = service.Port }
            : deployment.PlannedPrimary;

        try
        {
            return await TryUsersAsync(context, entry);
        }
        catch (RedisNodeException e) when (e.InnerException is TunnelException { IsForbidden: true } refusal)
        {
            return new([], "not tested") { Warning = $"{entry.Name} cannot be tested from here: {refusal.Message} [outputs-untested]" };
        }
    }

    private static async Task<Finding> TryUsersAsync(VerificationContext context, RunningNode entry)
    {
        var mark = $"redisinfra:check:{Guid.NewGuid().ToString("N", CultureInfo.InvariantCulture)}";
        var clients = PlainClient.OfEachUser(context, mark).ToList();
        var outcomes = await Task.WhenAll(clients.Select(client => client.WriteAndReadAsync(entry)));
        var writers = outcomes.Count(outcome => outcome.HasWritten);
        var summary = $"{Count(clients.Count, "user")} connected to {entry.Address}, and {writers} wrote a key";
        return new([.. outcomes.Select(outcome => outcome.Problem).OfType<string>()], summary);
    }
}
