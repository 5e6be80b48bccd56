using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>Asks for consent to an update that would cut off connected applications.</summary>
internal static class LockoutGuard
{
    /// <summary>Asks the nodes who is connected, and returns what <see cref="Judge"/> does.</summary>
    public static async Task<Confirmation?> CheckAsync(DeploymentUpdate update, ImmutableArray<Lockout> lockouts)
    {
        var previous = update.Previous!;
        var connected = await previous.ConnectAsync() is { } running ? await ConnectedApplications.ReadAsync(running, TimeProvider.System) : null;

        // The first attempt has passed this guard. The nodes that it has changed or stopped no longer answer as before.
        if (IsResumed(update))
            connected = new(connected?.Groups ?? [], SilentNodes: []);
        var confirmation = Judge(previous.Record, lockouts, connected);
        const string OneAtATime = "If the current confirmation is still needed, make this change in an update of its own.";
        return confirmation is null || update.Consent is null ? confirmation : confirmation with { Consequence = $"{confirmation.Consequence} {OneAtATime}" };
    }

    /// <summary>Returns whether an update with the same settings has begun, and did not finish.</summary>
    public static bool IsResumed(DeploymentUpdate update) =>
        update.Previous?.Record.Pending is { } pending && update.Align(pending) is var (begun, planned) && begun.Fingerprint == planned.Fingerprint
        && !update.KeepsAppliedSettings;

    /// <summary>Returns null if every node has answered, and none of its clients is concerned. The token does not depend on who is connected.</summary>
    /// <param name="connected">Null if no node has answered.</param>
    public static Confirmation? Judge(DeploymentRecord record, ImmutableArray<Lockout> lockouts, ConnectedApplications? connected)
    {
        var harmful = lockouts
            .Where(lockout => lockout.ConcernsNodes || connected is not { SilentNodes.IsEmpty: true } || connected.Groups.Any(lockout.Concerns))
            .ToList();
        if (harmful.Count == 0)
            return null;

        var clients = AccessChangeText.DescribeConnections(connected, group => harmful.Exists(lockout => lockout.Concerns(group)));
        var causes = string.Join(", and ", harmful.Select(lockout => lockout.Cause));
        var remedies = harmful.Select(lockout => lockout.Remedy).OfType<string>().Distinct(StringComparer.Ordinal).Select(remedy => $" {remedy}.");
        var consequence = $"with this update, {causes}; {clients}.{string.Concat(remedies)}";
        return new(record.Applied.Name, Confirmation.TokenOfLockout(record, lockouts), consequence);
    }
}
