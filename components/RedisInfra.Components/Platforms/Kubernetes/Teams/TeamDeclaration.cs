using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The name and the permissions of a team's user, which are within the team's limits.</summary>
internal sealed class TeamDeclaration
{
    // What an entry has besides: the name, the revision, four hashes and two ends. Revocations get the room that is left.
    private const int ReservedLength = 550;

    /// <summary>A null list stands for everything that the team may get.</summary>
    /// <exception cref="Pulumi.RunException">The user is invalid, or exceeds the team's limits.</exception>
    public TeamDeclaration(
        TeamAccess access, string user, ImmutableArray<string>? keys, ImmutableArray<string>? channels, ImmutableArray<string>? commands)
    {
        (Access, User) = (access, user);
        if (!access.Teams.ContainsKey(Team))
        {
            var teams = string.Join(", ", access.Teams.Keys);
            var reason = $"must be a team's name ({teams}), alone or followed by a dot and more. The owner adds teams in `auth.teams`";
            DeploymentRules.ThrowIfErrors(access.Deployment, [new($"users.{user}", user, reason) { Code = "invalid-name" }]);
        }

        var team = access.Teams[Team];
        var limits = new TeamLimits(Team, team);
        var settings = new UserSettings { Keys = keys ?? team.Keys, Channels = channels ?? team.Channels, Commands = commands ?? team.Commands };
        DeploymentRules.ThrowIfErrors(access.Deployment, limits.Validate(user, settings));

        Rules = string.Join(' ', limits.WordsOf(settings));
        const int MaxLength = TeamLimits.MaxDeclarationLength - ReservedLength;
        if (Rules.Length > MaxLength)
        {
            var reason = $"its rules take {Rules.Length} characters, and at most {MaxLength} fit; use fewer or shorter patterns";
            DeploymentRules.ThrowIfErrors(access.Deployment, [new($"users.{user}", Found: null, reason) { Code = "invalid-value" }]);
        }
    }

    public TeamAccess Access { get; }

    public string User { get; }

    /// <summary>The ACL words that teams.sh puts into the team's template.</summary>
    public string Rules { get; }

    /// <summary>The project and the stack that declare the user.</summary>
    public string Stack { get; init; } = "";

    /// <inheritdoc cref="RedisTeamUserArgs.AcceptFormer"/>
    public bool AcceptsPrevious { get; init; } = true;

    public string Team => TeamLimits.TeamOf(User);

    public string Namespace => KubernetesAccess.NamespaceOf(Access.Target.Addresses[0].Host);

    public string SecretName => TeamSecrets.NameOf(Access.Deployment, Team);

    /// <summary>The id by which Pulumi knows the team's Secret.</summary>
    public string SecretId => $"{Namespace}/{SecretName}";

    /// <inheritdoc cref="TeamSecrets.EntriesOf"/>
    public ImmutableList<string> EntryKeys => [.. TeamSecrets.EntriesOf(Access.Teams[Team])];

    /// <summary>Returns the passwords that the nodes accept after the update.</summary>
    public AcceptedPasswords PasswordsAfter(SuppliedPassword password, TeamSecretContent stored) => AcceptedPasswords.Of(password.ToAccepted())
        .After(DeployedIn(stored), AcceptsPrevious ? TimeProvider.System.GetUtcNow() + new AuthSettings().Overlap : null);

    /// <summary>Returns null for a new user.</summary>
    public DeployedPasswords? DeployedIn(TeamSecretContent stored) => stored.UserOf(this)?.Passwords is { } passwords ? new(passwords) : null;

    /// <summary>Returns what the update takes from the user's clients, or that the user is another stack's.</summary>
    public IEnumerable<string> FindWarnings(SuppliedPassword password, TeamSecretContent stored)
    {
        var subject = $"{Access.Deployment}: user {User}";
        if (stored.StackOf(this) is { } declarer && declarer != Stack)
        {
            return
            [
                $"{subject} belongs to the stack {PrintableText.Of(declarer)}. Unless that was this stack's name, the API server refuses "
                + "the update as a conflict. Choose another name, or remove the user from that stack first [name-conflict]",
            ];
        }

        if (stored.UserOf(this) is not { Passwords: { } passwords } before)
            return [];
        var losses = LostRights.Between(before.Rules, [.. Rules.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);
        if (LostRights.OfPasswords(User, passwords, PasswordsAfter(password, stored), TimeProvider.System.GetUtcNow()) is { } lostPassword)
            losses = losses.Prepend(lostPassword);
        return losses.Select(loss => $"{subject} {loss} [clients-cut-off]");
    }
}
