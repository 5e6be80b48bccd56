namespace RedisInfra.Backups;

/// <summary>Something that one connection to the source does, and that fails or may fail on the deployment.</summary>
/// <param name="Address">The connection's address, with its port.</param>
/// <param name="Detail">A command's name or a database's number. It never holds a key or a value.</param>
/// <param name="IsProved">False if the failure is only suspected.</param>
internal sealed record ClientFinding(ClientProblem Problem, string Address, string Detail, bool IsProved = true)
{
    /// <param name="onlyDatabase">The database that the URL names. The user has then chosen to renumber it, and may have prepared its clients.</param>
    public static ClientFinding OfDatabase(string address, long database, int? onlyDatabase) =>
        new(ClientProblem.Select, address, $"database {database}", IsProved: onlyDatabase is null);
}
