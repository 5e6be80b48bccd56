using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Decides which passwords the nodes accept after an update, and until when, from the planned and the deployed ones.</summary>
/// <param name="existing">Null if the generated secrets apply.</param>
internal sealed class LoginPlan(PlatformRequest request, SecretReuse? existing)
{
    private readonly AuthSettings _auth = request.Settings.Auth;
    private readonly DeployedAccess? _deployed = request.Checked?.Update.Deployed ?? existing?.Access;
    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();
    private bool _startsOverlap;

    /// <summary>Returns a value that has the end of a new overlap. A preview does not know it, because the update has another time.</summary>
    public static Output<T> AtUpdate<T>(T value, bool startsOverlap) =>
        startsOverlap && Deployment.Instance.IsDryRun ? OutputUtilities.CreateUnknown(value) : Output.Create(value);

    /// <summary>Returns the error for a planned password that was revoked.</summary>
    public static SettingError Revoked(string path) =>
        new(path, Found: null, "gives a password that was revoked, so this may be an outdated configuration. Deploy the latest one, or a new password")
        { Code = "password-revoked" };

    /// <param name="planned">Each user's generated or supplied passwords.</param>
    /// <exception cref="RunException">A planned password was revoked.</exception>
    public Output<(ImmutableSortedDictionary<string, ImmutableArray<string>> Accepted, ImmutableArray<ExternalPassword> External)> Resolve(
        IEnumerable<(string User, ImmutableArray<string> Passwords)> planned)
    {
        var accepted = planned.ToImmutableSortedDictionary(each => each.User, each => Accept(each.User, each.Passwords), StringComparer.Ordinal);
        ImmutableArray<ExternalPassword> external = _auth is { Enabled: true, ExistingSecret: not null } ? [.. _auth.ApplicationUsers.Select(External)] : [];

        // Rendering runs the program as a preview, and no update follows that would know more.
        var isRendered = request.Deployment.Platform.NeedsPulumi && !request.Engine.IsLive;
        return AtUpdate((accepted, external), _startsOverlap && !isRendered);
    }

    private ImmutableArray<string> Accept(string user, ImmutableArray<string> planned)
    {
        var isSupplied = AcceptedPasswords.Of(planned).IsSupplied;
        var own = isSupplied ? planned : planned[..2];
        var chosen = existing?.Passwords(user, own, _auth) ?? own;
        var passwords = AcceptedPasswords.Of(chosen);

        // Without the earlier generation, the nodes could lock each other out.
        var deployed = _deployed?.PasswordsOf(user) ?? (!isSupplied && IsUnreadable(user) ? new(AcceptedPasswords.Of(planned)) : null);
        if (deployed?.Accepted.HasRevoked(passwords.Current) == true)
        {
            var path = AuthSettings.PathOf(_auth.Users.ContainsKey(user) ? user : AclUsers.Application);
            DeploymentRules.ThrowIfErrors(request.Name, [Revoked($"{path}.{(isSupplied ? "password" : "rotation")}")]);
        }

        var after = passwords.After(deployed, OverlapEndOf(user));
        _startsOverlap |= after.StartsOverlapAfter(deployed);
        return [.. isSupplied ? chosen[..1] : chosen, .. after.Words.Skip(isSupplied ? 1 : chosen.Length)];
    }

    private ExternalPassword External(string user)
    {
        var before = _deployed?.ExternalOf(user);
        var after = ExternalPassword.Plan(user, _auth, before, _deployed?.PasswordsOf(user), OverlapEndOf(user));
        _startsOverlap |= after.Kept.Except(before?.Kept ?? [], StringComparer.Ordinal).Any(word => PasswordEnd.Parse(word) is { IsRevocation: false });
        return after;
    }

    private bool IsUnreadable(string user) => request.Checked?.Update.Previous is { IsMissing: false, Applied.Auth: true }
        && (user is AclUsers.Operator or AclUsers.Replication || _deployed?.Versions.IsEmpty != false);

    private DateTimeOffset? OverlapEndOf(string user) =>
        RevokedUsers.KeepsPrevious(request.Deployment.Plan.Deployment, _auth, user) ? _now + _auth.Overlap : null;
}
