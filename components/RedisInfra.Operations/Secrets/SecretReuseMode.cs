namespace RedisInfra.Operations;

/// <summary>What a run of the program does with a deployment's existing secrets.</summary>
internal enum SecretReuseMode
{
    /// <summary>Keeps them, unless the stack file asks for a rotation.</summary>
    Keep,

    /// <summary>Also makes the nodes accept this machine's next passwords, so that this machine can rotate them.</summary>
    ReplaceNextPasswords,

    /// <summary>Also makes the nodes trust this machine's next CA, so that this machine can rotate it.</summary>
    ReplaceNextAuthority,

    /// <summary>Does both, for a Pulumi stack that has taken the deployment over.</summary>
    ReplaceAllNext,

    /// <summary>Uses the existing secrets even if the stack file asks for a rotation, so that they can be displayed.</summary>
    Read,
}
