namespace RedisInfra.Stacks;

/// <summary>A stack's environment, which decides the rules that its settings must meet.</summary>
internal enum StackEnvironment
{
    Development,
    Staging,

    /// <summary>Requires auth, TLS, persistence, backups, replicas and monitoring.</summary>
    Production,
}
