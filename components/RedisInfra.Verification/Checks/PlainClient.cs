using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>An application that knows one address and one user, and follows only a cluster's redirections.</summary>
/// <param name="login">Null for the default user.</param>
/// <param name="key">A new key that the user may write. Null if its rules allow none, so that it only logs in.</param>
internal sealed class PlainClient(VerificationContext context, (string User, string Password)? login, string? key)
{
    private const string Value = "written";
    private const string ExpirySeconds = "60";

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(10);

    /// <summary>Whether the user's rules deny reading the key. The attempt would enter <c>ACL LOG</c> under the application's name.</summary>
    private bool IsWriteOnly { get; init; }

    /// <summary>Lists the default user, and the users whose passwords are known.</summary>
    /// <param name="mark">A unique string that occurs in no real key.</param>
    public static IEnumerable<PlainClient> OfEachUser(VerificationContext context, string mark)
    {
        yield return new(context, login: null, mark);
        foreach (var (name, user) in context.Deployment.Users?.AsEnumerable() ?? [])
        {
            if (user.Password is not { } password)
                continue;
            var newKey = PermissionProbe.NewKeyOf(user, $"{mark}:{name}");
            yield return new(context, (name, password), newKey) { IsWriteOnly = newKey is not null && !PermissionProbe.MayGet(user, newKey) };
        }
    }

    public async Task<(bool HasWritten, string? Problem)> WriteAndReadAsync(RunningNode node, bool isRedirected = false)
    {
        using var connection = login is var (user, password)
            ? await context.Nodes.LogInAsync(node, user, password)
            : await context.Nodes.DialAsync(node, s_timeout);
        if (key is null)
            return (false, null);

        var reply = await AskAsync(connection, node, "SET", key, Value, "EX", ExpirySeconds);
        if (!isRedirected && RedirectionIn(reply) is { } owner)
            return await WriteAndReadAsync(owner, isRedirected: true);

        // The check `read-write` warns of a full primary.
        if (IsError(reply, "OOM"))
            return (false, null);
        if (reply != "+OK")
            return (false, Describe(node, "write", reply));

        var read = IsWriteOnly ? null : await AskAsync(connection, node, "GET", key);
        await DeleteAsync(node, key);
        if (read is null)
            return (true, null);

        var mayBeEvicted = read == "$-1" && node.Configuration.GetValueOrDefault("maxmemory-policy") != "noeviction";
        var isAsPlanned = read == $"${Value.Length}\n{Value}" || mayBeEvicted;
        return (true, isAsPlanned ? null : Describe(node, "read", read));
    }

    private static bool IsError(string reply, string word) => reply.StartsWith($"-{word} ", StringComparison.Ordinal);

    private RunningNode? RedirectionIn(string reply) => reply.Split(' ') is ["-MOVED", _, var address]
        ? context.Deployment.DataNodes.FirstOrDefault(node => node.Address.ToString() == address)
        : null;

    // The user may lack the right to delete.
    private async Task DeleteAsync(RunningNode node, string written)
    {
        using var connection = await context.Nodes.DialAsync(node, s_timeout);
        await AskAsync(connection, node, "DEL", written);
    }

    private async Task<string> AskAsync(IRawConnection connection, RunningNode node, params string[] command)
    {
        try
        {
            return await connection.AskAsync(command).WaitAsync(s_timeout, context.Time);
        }
        catch (Exception e) when (e is IOException or TimeoutException)
        {
            var reason = $"{node.Address} did not answer {command[0]} ({RedisFailure.ReasonOf(e)}) [unreachable]";
            throw new RedisNodeException(node.Name, reason, refused: false, e);
        }
    }

    private string Describe(RunningNode node, string verb, string reply) =>
        $"{login?.User ?? AclUsers.Application} can't {verb} at {node.Address}: {reply.TrimStart('-')} [{verb}-failed]";
}
