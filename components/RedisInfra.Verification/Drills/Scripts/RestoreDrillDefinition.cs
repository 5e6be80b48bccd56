using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Declares the test restore. It has no script, because it injects no fault. <c>RestoreDrill</c> in RedisInfra.Backups runs it.</summary>
internal sealed class RestoreDrillDefinition : DrillDefinition
{
    public override DrillKind Kind => DrillKind.Restore;

    public override string Effect =>
        "loads a snapshot into a temporary server, without disturbing clients";

    public override Fault Faults => Fault.None;

    public override bool FailsOver => false;

    public override bool IsAllowedInProduction => true;
}
