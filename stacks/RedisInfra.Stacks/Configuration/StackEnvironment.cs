using System.ComponentModel;

namespace RedisInfra.Stacks;

/// <summary>A stack's environment, which decides the rules that its settings must meet.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum StackEnvironment
{
    Development,
    Staging,

    /// <summary>Requires auth, TLS, persistence, backups, replicas and monitoring.</summary>
    Production,
}
