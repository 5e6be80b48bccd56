using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Takes the previous passwords from the running servers, and closes the connections that may have used them.</summary>
internal sealed class PasswordRevocation : IDisposable
{
    private readonly RunningDeployment _running;
    private readonly RedisNodes _nodes;

    private PasswordRevocation(RunningDeployment running, DeployedAccess deployed, TimeProvider time) =>
        (_running, _nodes, Deployed) = (running, new(running, time), deployed);

    /// <summary>The users in the platform's files.</summary>
    public DeployedAccess Deployed { get; }

    /// <summary>Reads the passwords that the platform has now. Returns null if that or a connection to the nodes is not allowed.</summary>
    public static async Task<PasswordRevocation?> OpenAsync(PlatformAccess? access, DeploymentSpec spec, TimeProvider time) =>
        access is not null && await access.ConnectAsync(spec) is { } running
            ? new(running, await DeployedAccess.ReadAsync(access, spec, remembered: null), time)
            : null;

    /// <summary>Returns a server's ACL, with a user's name at the start of each line.</summary>
    public static async Task<string> ListUsersAsync(RedisNodes nodes, RunningNode node) =>
        string.Join('\n', (await nodes.ListAsync(node, Login.Operator, "ACL", "LIST")).Select(line => line["user ".Length..]));

    /// <summary>Returns the passwords that each node accepts for a user.</summary>
    /// <exception cref="CommandException">A node does not answer.</exception>
    public async Task<ImmutableArray<AcceptedPasswords>> ReadAcceptedAsync(string user) =>
        [.. (await OnEachAsync(async node => (await ReadUsersAsync(node)).GetValueOrDefault(user)?.Passwords)).OfType<AcceptedPasswords>()];

    /// <summary>Leaves each user only the passwords that are in use or planned. Returns the users who had another on any node.</summary>
    /// <exception cref="CommandException">A node does not answer, or the platform's files still have a previous password.</exception>
    public async Task<ImmutableArray<string>> RemovePreviousAsync(IReadOnlyCollection<string> users)
    {
        var planned = users.ToDictionary(user => user, PlannedOf, StringComparer.Ordinal);
        var changed = await OnEachAsync(async node =>
        {
            var listed = await ReadUsersAsync(node);
            var changes = planned.Select(each => (User: each.Key, Rules: RulesFor(listed.GetValueOrDefault(each.Key)?.Passwords, each.Value)))
                .Where(change => change.Rules.Count > 0).ToList();
            foreach (var (user, rules) in changes)
                await _nodes.TextAsync(node, Login.Operator, ["ACL", "SETUSER", user, .. rules]);
            return changes.Select(change => change.User);
        });
        return [.. changed.SelectMany(names => names).Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Closes all connections of these users, because a server does not note which password a connection used.</summary>
    /// <exception cref="CommandException">A node does not answer.</exception>
    public Task CloseConnectionsAsync(IReadOnlyCollection<string> users) => OnEachAsync(async node =>
    {
        foreach (var user in users.Intersect((await ReadUsersAsync(node)).Keys, StringComparer.Ordinal))
            await _nodes.TextAsync(node, Login.Operator, "CLIENT", "KILL", "USER", user);
        return true;
    });

    public void Dispose() => _nodes.Dispose();

    /// <param name="listed">Null for a user who needs no password on this node.</param>
    private static List<string> RulesFor(AcceptedPasswords? listed, AcceptedPasswords planned)
    {
        var previous = listed?.Hashes.RemoveAll(planned.Accepts) ?? [];
        if (listed is null || previous.IsEmpty)
            return [];

        // A pod may not have the Secret's new password yet. Unlike `resetpass`, these rules keep the earlier revocations.
        var ends = listed.Ends.Where(end => !end.IsRevocation).Select(end => end.Word);
        var revocations = previous.Select(hash => PasswordEnd.RevocationOf(hash).Word);
        return [planned.Current, .. revocations, .. previous.Concat(ends).Select(word => $"!{word[1..]}")];
    }

    private AcceptedPasswords PlannedOf(string user) => Deployed.PasswordsOf(user)?.Accepted is { Previous.IsEmpty: true } planned
        ? planned
        : throw Failed($"the platform's files have a previous password of user {user}, or cannot be read");

    private async Task<ImmutableSortedDictionary<string, DeployedUser>> ReadUsersAsync(RunningNode node) =>
        DeployedUser.ParseAll(await ListUsersAsync(_nodes, node));

    private async Task<T[]> OnEachAsync<T>(Func<RunningNode, Task<T>> ask)
    {
        try
        {
            return await Task.WhenAll(_running.Nodes.Select(ask));
        }
        catch (RedisNodeException e)
        {
            throw Failed(e.Message);
        }
    }

    private CommandException Failed(string cause) =>
        CommandException.Failed("not-revoked", $"{_running.Name}: the previous password may still work: {cause}. Fix that, and run the command again");
}
