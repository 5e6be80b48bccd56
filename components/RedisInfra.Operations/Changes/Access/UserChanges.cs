using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Finds what a change under <c>auth</c> does to the applications' users.</summary>
internal sealed class UserChanges(
    DeploymentSpec previous, DeployedAccess deployed, PlannedDeployment next, ImmutableArray<SettingChange> settings, DateTimeOffset now)
{
    private const string Removed = "is removed, and its connections are closed";
    private const string OtherSource = "takes its password from another source, so its clients cannot log in unless that has the same one";

    private readonly AuthSettings _auth = next.Settings.Auth;

    private IEnumerable<string> UsersWithKnownPasswords =>
        _auth is { Enabled: true, ExistingSecret: null } && previous.Auth ? _auth.ApplicationUsers : [];

    public IEnumerable<Lockout> FindLockouts()
    {
        if (!previous.Auth || !_auth.Enabled)
            return FindUnavoidable();
        var ofUsers =
            from version in deployed.Versions
            from user in version
            where DeployedUser.IsOfApplication(user.Key)
            from cause in CausesFor(user.Key, user.Value)
            select new Lockout(user.Key, cause);
        return ofUsers.Concat(FindOnSentinels());
    }

    /// <summary>Returns the changes after which clients cannot log in at all. A revocation is left out, because that is its purpose.</summary>
    public IEnumerable<Lockout> FindUnavoidable()
    {
        if (previous.Auth != _auth.Enabled)
        {
            var cause = _auth.Enabled ? "clients that send no password are refused" : "clients that send a password get an error";
            return [new(User: null, cause)];
        }

        // The outputs have the users whose passwords were handed out. They also stay the same if this update has to be repeated.
        return
            from user in _auth.Enabled ? deployed.Versions.TakeLast(1).SelectMany(version => version) : []
            let isRemoved = IsRemoved(user.Key)
            where DeployedUser.IsOfApplication(user.Key) && (isRemoved || (KeepsPrevious(user.Key) && LosesSource(user.Key, user.Value.Passwords is null)))
            select new Lockout(user.Key, $"user {user.Key} {(isRemoved ? Removed : OtherSource)}");
    }

    /// <inheritdoc cref="AccessChange.Rotated"/>
    public IEnumerable<string> FindRotated() =>
        from user in UsersWithKnownPasswords
        let before = deployed.PasswordsOf(user)?.Accepted
        where before is not null && next.Passwords.GetValueOrDefault(user) != SuppliedPassword.Unknown
        let after = PlannedPasswordsOf(user)
        where after.Current != before.Current && after.Accepts(before.Current)
        select user;

    private IEnumerable<Lockout> FindOnSentinels()
    {
        var change = settings.FirstOrDefault(setting => setting.Path == "auth.anonymousDiscovery");
        if (change is null || previous.Shape.Sentinels == 0)
            yield break;
        if (_auth.AnonymousDiscovery)
            yield return new(AclUsers.Application, "gets an error from the sentinels for a password without a user name");
        else if (change.From is not (null or "false"))
            yield return new(AclUsers.Application, "needs the password on the sentinels too, to find the primary");
    }

    private IEnumerable<string> CausesFor(string user, DeployedUser before)
    {
        var team = TeamLimits.TeamOf(user);
        if (user == TeamLimits.AllUsersOf(team) && _auth.Teams.TryGetValue(team, out var limits))
            return CausesForTeam(team, before, limits);
        if (IsRemoved(user))
            return [Removed];
        var rules = AclUsers.RulesOf(user, NodeKind.Data, _auth).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var lostRights = LostRights.Between(before.Rules, [.. rules]);
        var lostPassword = before.Passwords is { } passwords && _auth.ExistingSecret is null
            ? LostRights.OfPasswords(user, passwords, PlannedPasswordsOf(user), now)
            : DescribeLostSecret(user, wasInSecret: before.Passwords is null);
        return lostPassword is null ? lostRights : lostRights.Prepend(lostPassword);
    }

    private IEnumerable<string> CausesForTeam(string name, DeployedUser before, TeamSettings team)
    {
        foreach (var loss in LostRights.Between(before.Rules, [.. DeployedUser.LimitsOf(team, _auth).Split(' ')]))
            yield return loss;
        if (settings.FirstOrDefault(setting => setting.Path == $"auth.teams.{name}.maxUsers") is not { } change)
            yield break;
        var earlier = int.TryParse(change.From, CultureInfo.InvariantCulture, out var written) ? written : new TeamSettings().MaxUsers;
        if (team.MaxUsers < earlier)
            yield return FormattableString.Invariant($"is removed if the team's Secret has it in an entry after user-{team.MaxUsers}");
    }

    // The preview does not read the planned Secret, and only the nodes know the password that it had before.
    private string? DescribeLostSecret(string user, bool wasInSecret)
    {
        var path = AuthSettings.PathOf(user);
        if (LosesSource(user, wasInSecret))
            return OtherSource;
        var revokes = !KeepsPrevious(user) && (Changes("auth.acceptFormer") || Changes($"{path}.acceptFormer"));
        return revokes ? $"loses any password that its Secret had before. {LostRights.Closing}" : null;
    }

    private bool LosesSource(string user, bool wasInSecret)
    {
        var changesSource = wasInSecret != (_auth.ExistingSecret is not null)
            || Changes("auth.existingSecret") || Changes($"{AuthSettings.PathOf(user)}.passwordKey");
        return changesSource && _auth.ApplicationUsers.Contains(user, StringComparer.Ordinal) && (!KeepsPrevious(user) || deployed.PasswordsOf(user) is null);
    }

    private bool IsRemoved(string user) =>
        !_auth.ApplicationUsers.Contains(user, StringComparer.Ordinal) && !_auth.Teams.Keys.Any(team => user == TeamLimits.AllUsersOf(team));

    private bool KeepsPrevious(string user) => RevokedUsers.KeepsPrevious(next.Name, _auth, user);

    private bool Changes(string path) => settings.Any(setting => setting.Path == path);

    private AcceptedPasswords PlannedPasswordsOf(string user)
    {
        var planned = next.Passwords.TryGetValue(user, out var supplied) ? AcceptedPasswords.Of(supplied.ToAccepted()) : new(GeneratedPasswordsOf(user));
        return planned.After(deployed.PasswordsOf(user), KeepsPrevious(user) ? now + _auth.Overlap : null);
    }

    /// <summary>Returns the hashes that the counters select among the applied ones, and stand-ins for new ones.</summary>
    private ImmutableArray<string> GeneratedPasswordsOf(string user)
    {
        var applied = deployed.Versions[^1].GetValueOrDefault(user)?.Passwords;
        var generation = PasswordReuse.GenerationOf(_auth, user);
        var steps = generation - (RotationCounters.GenerationOf(previous.Rotations, user) ?? generation);
        string HashAt(int offset) => (applied, steps + offset) switch
        {
            ({ IsSupplied: false }, 0) => applied.Current,
            ({ IsSupplied: false }, 1) => applied.Hashes[1],
            var (_, other) => AcceptedPasswords.HashOf(FormattableString.Invariant($"generation {other}")),
        };

        return [HashAt(0), HashAt(1)];
    }
}
