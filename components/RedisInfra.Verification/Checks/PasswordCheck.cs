using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Checks that nodes reject missing and wrong passwords, and deny admin commands to the default user.</summary>
/// <remarks>
/// <para>A missing or wrong password is rejected, and the user <c>default</c> cannot administer a server. Sentinels that are set to allow discovery
/// without a password must refuse <c>SENTINEL SET</c> without one.</para>
/// </remarks>
internal sealed class PasswordCheck() : Check("password")
{
    private static readonly string[][] s_forbiddenOnData =
        [["CONFIG", "SET", "redisinfra-probe", "1"], ["SHUTDOWN", "redisinfra-probe"]];

    private static readonly string[][] s_forbiddenOnSentinels = [["SENTINEL", "SET", "redisinfra-probe", "quorum", "1"]];

    public override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(deployment.Password is not null || deployment.Service?.NeedsToken == true, otherwise: "authentication is off");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var pending = new PendingRestart(context.Deployment);
        var open = await FindOpenSentinelsAsync(context, pending);
        var nodes = context.Deployment.Nodes.RemoveRange(open);
        var problems = await EachAsync(context.Deployment.Nodes, node => open.Contains(node) ? CheckDiscoveryAsync(context, node) : CheckNodeAsync(context, node));
        var summary = context.Deployment.Service is null
            ? $"{Count(nodes.Length, "node")} rejected missing and wrong passwords, and denied admin commands to the default user"
            : $"{Count(nodes.Length, "endpoint")} rejected missing and wrong passwords";
        if (open.Count > 0)
            summary += $"; {Count(open.Count, "sentinel")} allowed discovery without a password, but no admin commands";
        var warnings = new[] { PasswordFiles.FindNewlines(context.Deployment)?.Message, pending.Warning }.OfType<string>().ToList();
        return new Finding([.. problems, .. PasswordFiles.FindPlaceholders(context.Deployment)], summary) { Warning = warnings.Count == 0 ? null : string.Join("; ", warnings) };
    }

    /// <summary>Returns the sentinels that should allow discovery without a password. A sentinel keeps that setting until it restarts.</summary>
    private static async Task<List<RunningNode>> FindOpenSentinelsAsync(VerificationContext context, PendingRestart pending)
    {
        var open = new List<RunningNode>();
        foreach (var sentinel in context.Deployment.Sentinels)
        {
            var isOpen = context.Deployment.AnonymousDiscovery;
            if (pending.MayBeOutdated(sentinel))
                isOpen = await context.Nodes.SendUnauthenticatedAsync(sentinel, "PING") is "+PONG";
            if (isOpen != context.Deployment.AnonymousDiscovery)
                pending.Add($"{sentinel.Name} still {(isOpen ? "allows" : "refuses")} discovery without a password");
            if (isOpen)
                open.Add(sentinel);
        }

        return open;
    }

    private static async Task<IEnumerable<string>> CheckDiscoveryAsync(VerificationContext context, RunningNode sentinel)
    {
        var discovery = await context.Nodes.SendUnauthenticatedAsync(sentinel, $"SENTINEL GET-MASTER-ADDR-BY-NAME {context.Deployment.SentinelMaster}");
        if (discovery.StartsWith('-'))
            return [$"{sentinel.Name} refuses discovery without a password: {discovery} [discovery-refused]"];
        var allowsChanges = await AclDryRun.AllowsAsync(context.Nodes, sentinel, AclUsers.Application, s_forbiddenOnSentinels[0]);
        return allowsChanges ? [$"{sentinel.Name} allows SENTINEL SET without a password [no-password-required]"] : [];
    }

    private static async Task<IEnumerable<string>> CheckNodeAsync(VerificationContext context, RunningNode node)
    {
        var service = context.Deployment.Service;
        var ping = await context.Nodes.SendUnauthenticatedAsync(node, "PING");
        var requiresPassword = ping.StartsWith("-NOAUTH", StringComparison.Ordinal);
        if (service is not null && ping.StartsWith('-') && !requiresPassword)
        {
            var hint = service.IsPrivate ? "; the endpoint is private, so check that this machine is inside its network" : "";
            return [$"{node.Name} answers a ping with an error: {ping}{hint} [endpoint-error]"];
        }

        var problems = new List<string>();
        if (!requiresPassword)
            problems.Add($"{node.Name} answers without a password: {ping} [no-password-required]");

        // With access keys off, a service may word its refusal of a password in its own way.
        var expectedRefusal = service?.NeedsToken == true ? "-" : "-WRONGPASS";
        // ACL LOG records the failed login, so it must not look like an application's. NOAUTH has shown that the default user has a password.
        var wrongLogin = service is null ? $"AUTH {AclUsers.Operator} redisinfra-wrong-password" : "AUTH redisinfra-wrong-password";
        var auth = await context.Nodes.SendUnauthenticatedAsync(node, wrongLogin);
        if (!auth.StartsWith(expectedRefusal, StringComparison.Ordinal))
            problems.Add($"{node.Name} answers a wrong password with {auth} [wrong-password-accepted]");

        // A managed service has no admin commands to deny.
        if (service is not null)
            return problems;
        foreach (var command in node.Kind == NodeKind.Data ? s_forbiddenOnData : s_forbiddenOnSentinels)
        {
            var name = command.Length > 2 ? $"{command[0]} {command[1]}" : command[0];
            if (await AclDryRun.AllowsAsync(context.Nodes, node, AclUsers.Application, command))
                problems.Add($"{node.Name}: the default user is allowed to run {name}");
        }

        return problems;
    }
}
