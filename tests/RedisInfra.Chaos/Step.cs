namespace RedisInfra.Chaos;

/// <summary>One change or fault in a scenario.</summary>
/// <param name="Kind">The kind of change or fault.</param>
/// <param name="Settings">The deployment's settings from this step on.</param>
/// <param name="RandomSeed">The seed for choices that are made while the step runs: the nodes, the file and the moment.</param>
/// <param name="Damage">The damage that a damage step does to the primary. Null for a random choice.</param>
/// <param name="Extra">The faults that accompany the loss of a primary.</param>
internal sealed record Step(StepKind Kind, DeploymentSettings Settings, int RandomSeed, FileDamage? Damage, ExtraFaults Extra = ExtraFaults.None)
{
    /// <summary>Whether the step applies its settings with <c>redisinfra up</c>.</summary>
    public bool ChangesSettings => Kind is StepKind.Up or StepKind.UpKilled or StepKind.UpWhileNodesAreKilled or StepKind.UpWhileBusy
        or StepKind.UpAtMaxClients or StepKind.MigrationSourceKilled or StepKind.MigrationTargetKilled;

    public bool CombinesFaults => Extra != ExtraFaults.None;

    public override string ToString() => this switch
    {
        { ChangesSettings: true } => $"{Kind} ({Settings})",
        { CombinesFaults: true } => $"{Kind} with {Extra}",
        _ => $"{Kind}",
    };
}
