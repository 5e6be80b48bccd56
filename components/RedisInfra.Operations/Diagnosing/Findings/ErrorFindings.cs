using static RedisInfra.Operations.Figures;

namespace RedisInfra.Operations;

/// <summary>Finds commands and logins that the nodes reject.</summary>
internal static class ErrorFindings
{
    // Our own checks cause one error of each kind, and so do client libraries when they connect.
    private const int RepeatedErrors = 5;
    private const int RepeatedLogins = 10;

    private static readonly Dictionary<string, string> s_causes = new(StringComparer.Ordinal)
    {
        ["NOAUTH"] = "A client sends no password. Give it the deployment's outputs",
        ["NOPERM"] = "A client's user may not run a command. Change the client, or its rules in auth.users",
        ["READONLY"] = "A client writes to a replica. Connect it in a way that follows the primary",
        ["CROSSSLOT"] = "A client uses keys of several slots in one command. Give those keys one hash tag",
        ["OOM"] = "The node is full. Delete keys, or raise memory.limit",
        ["NOREPLICAS"] = "The primary lacks replicas. Start them, or repair their links",
        ["MISCONF"] = "The node cannot save its data. Free disk space, or fix the error in its log",
    };

    public static IEnumerable<Finding> Find(FindingContext context) =>
        FindFailedLogins(context).Concat(FindRejectedCommands(context));

    private static IEnumerable<Finding> FindFailedLogins(FindingContext context) =>
        from denial in context.Evidence.Denials
        where denial.IsLogin && denial.Count >= RepeatedLogins
        select new Finding(
            Severity.Warning,
            "failed-logins",
            $"a client at {denial.Address} keeps failing to log in to {denial.Node} as user {denial.User}")
        {
            Evidence = [$"{Number(denial.Count)} logins failed, the last within two minutes"],
            Advice = "Give the client the current password. After a rotation, restart it",
            Next = $"redisinfra outputs --stack {context.Stack}",
        };

    private static IEnumerable<Finding> FindRejectedCommands(FindingContext context) =>
        from node in context.Evidence.Nodes
        from error in node.Errors
        where error.Value >= RepeatedErrors && s_causes.ContainsKey(error.Key)
        select new Finding(Severity.Critical, "commands-rejected", $"{node.Name} rejects commands with {error.Key}")
        {
            Evidence =
            [
                $"it sent {Number(error.Value)} such errors during the observation",
                .. error.Key is "NOPERM" ? DescribeDenials(context, node) : [],
            ],
            Advice = s_causes[error.Key],
            Next = context.Ask(node.Name, "INFO commandstats"),
        };

    private static IEnumerable<string> DescribeDenials(FindingContext context, NodeActivity node) =>
        from denial in context.Evidence.Denials
        where denial.Node == node.Name && !denial.IsLogin && denial.Count >= RepeatedErrors
        select $"user {denial.User} at {denial.Address} was denied {denial.Command ?? "a key or channel"}";
}
