using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>What an update does to the applications' users, passwords and certificates.</summary>
internal sealed record AccessChange
{
    public ImmutableArray<Lockout> Lockouts { get; init; } = [];

    /// <summary>The users who get a new password, while their deployed password keeps working.</summary>
    public ImmutableArray<string> Rotated { get; init; } = [];

    /// <summary>How long the deployed passwords of <see cref="Rotated"/> keep working.</summary>
    public TimeSpan Overlap { get; init; }

    /// <summary>The nodes that get a new certificate.</summary>
    public ImmutableArray<string> Renewed { get; init; } = [];

    /// <summary>Whether the deployed users or settings could not be read, so that there may be more lockouts.</summary>
    public bool IsUncertain { get; init; }

    /// <summary>The planned users. Null unless the nodes have users, among which an update removes any others.</summary>
    private AuthSettings? PlannedUsers { get; init; }

    /// <summary>Null if no node was asked, or none answered.</summary>
    public ConnectedApplications? Connected { get; init; }

    public bool IsEmpty => Lockouts.IsEmpty && Rotated.IsEmpty && Renewed.IsEmpty;

    /// <summary>Compares a running deployment with its planned settings.</summary>
    public static AccessChange Between(
        DeploymentSpec previous,
        DeployedAccess deployed,
        PlannedDeployment next,
        ImmutableArray<SettingChange> settings,
        DateTimeOffset now)
    {
        // A managed service has its own access rules, and on another platform the clients start again anyway.
        if (previous.Nodes.IsEmpty || previous.Platform != next.Platform)
            return new();
        var users = new UserChanges(previous, deployed, next, settings, now);
        var tls = new TlsChanges(previous, deployed, next.Settings.Tls, settings);
        return new()
        {
            Lockouts = [.. tls.FindLockouts().Concat(users.FindLockouts()).Distinct()],
            Rotated = [.. users.FindRotated()],
            Overlap = next.Settings.Auth.Overlap,
            Renewed = [.. tls.FindRenewed(now)],
            IsUncertain = previous.Auth && deployed.Versions.IsEmpty,
            PlannedUsers = next.Settings.Auth is { Enabled: true } auth && !deployed.Versions.IsEmpty ? auth : null,
        };
    }

    /// <summary>Asks the nodes who is connected, and adds the lockouts of users that were created by hand.</summary>
    /// <param name="running">Null if the nodes cannot be queried.</param>
    public async Task<AccessChange> WithConnectionsAsync(RunningDeployment? running, TimeProvider time)
    {
        var needsClients = !Lockouts.IsEmpty || PlannedUsers is not null;
        if (!needsClients || running is null || await ConnectedApplications.ReadAsync(running, time) is not { } connected)
            return this;
        var unplanned =
            from user in connected.Groups.Select(clients => clients.User).Distinct(StringComparer.Ordinal)
            where IsUnplanned(user) && !Lockouts.Any(lockout => lockout.User is not null && lockout.Concerns(user))
            select new Lockout(user, "is not in the settings, so this update or a node's next start removes it");
        return this with { Connected = connected, Lockouts = [.. Lockouts, .. unplanned] };
    }

    private bool IsUnplanned(string user) =>
        PlannedUsers is { } auth && !AclUsers.Own.Contains(user, StringComparer.Ordinal) && !auth.Users.ContainsKey(user)
        && !auth.Teams.ContainsKey(TeamLimits.TeamOf(user));
}
