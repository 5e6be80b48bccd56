using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Checks that each application user has exactly the planned permissions on every node, both with <c>ACL DRYRUN</c> and by logging in as that
/// user. The check writes nothing, and does not send a command that is rightly denied, because that would enter <c>ACL LOG</c>.
/// </summary>
/// <remarks>
/// <para>Each application user has exactly its planned permissions, and no other user exists except RedisInfra's built-in users. The check runs only if
/// you set <c>auth.users</c>.</para>
/// </remarks>
internal sealed class UsersCheck() : Check("users")
{
    public override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(deployment.Users is not null, otherwise: "no application users are configured");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var users = context.Deployment.Users!;
        var problems = await EachAsync(context.Deployment.Nodes, async node =>
        {
            var found = await Task.WhenAll(users.Select(user => CheckUserAsync(context, node, user.Key, user.Value)));
            return [.. found.SelectMany(f => f), .. await FindUnplannedUsersAsync(context, node)];
        });
        return new Finding(
            problems, $"{Count(users.Count, "user")} had exactly the planned permissions on {Count(context.Deployment.Nodes.Length, "node")}");
    }

    private static async Task<IEnumerable<string>> CheckUserAsync(VerificationContext context, RunningNode node, string name, RunningUser user)
    {
        var mark = Guid.NewGuid().ToString("N", CultureInfo.InvariantCulture);
        var probes = PermissionProbe.Of(node.Kind, user, context.Deployment.SentinelMaster, mark).ToList();
        var problems = new List<string>();
        var toSend = new List<PermissionProbe>();
        foreach (var probe in probes)
        {
            var isAllowed = await AclDryRun.AllowsAsync(context.Nodes, node, name, probe.Words);
            problems.AddRange(Compare(node, name, probe, isAllowed, dryRun: true));
            if (isAllowed || probe.Allowed)
                toSend.Add(probe);
        }

        if (user.Password is not { } password)
            return problems;
        try
        {
            using var connection = await context.Nodes.LogInAsync(node, name, password);
            // A pattern without a star names a key that may exist, so that key is never deleted or read.
            var harmless = toSend.Where(t => t.Words is not ["DEL" or "GET", var key] || key.Contains(mark, StringComparison.Ordinal));
            // An allowed SUBSCRIBE goes last, because a subscribed connection accepts few other commands.
            foreach (var probe in harmless.OrderBy(t => t.Words[0] == "SUBSCRIBE").ThenBy(t => t.Allowed))
            {
                var reply = await connection.AskAsync(probe.Words);
                var allowed = !reply.StartsWith("-NOPERM", StringComparison.Ordinal);
                problems.AddRange(Compare(node, name, probe, allowed, dryRun: false));
            }
        }
        catch (RedisNodeException e) when (e.Refused)
        {
            problems.Add($"{node.Name}: {name} can't log in: {e.Reason} [login-failed]");
        }

        return problems;
    }

    private static IEnumerable<string> Compare(RunningNode node, string name, PermissionProbe probe, bool allowed, bool dryRun)
    {
        var (how, source) = dryRun ? ("according to ACL DRYRUN,", "dry-run") : ("when logged in,", "login");
        var (verdict, code) = allowed ? ("may run", $"{source}-allowed") : ("may not run", $"{source}-denied");
        return allowed == probe.Allowed ? [] : [$"{node.Name}: {how} {name} {verdict} {probe} [{code}]"];
    }

    /// <summary>Reports users that are not in the plan, such as those of a removed application or those created by hand.</summary>
    private static async Task<IEnumerable<string>> FindUnplannedUsersAsync(VerificationContext context, RunningNode node) =>
        from user in await context.Nodes.ListAsync(node, Login.Operator, "ACL", "USERS")
        where !AclUsers.Own.Contains(user, StringComparer.Ordinal) && !context.Deployment.Users!.ContainsKey(user)
        where !context.Deployment.IsTeamUser(user)
        select $"{node.Name}: has a user {user}, which isn't planned [unplanned-user]";
}
