namespace RedisInfra.Chaos.Paired;

/// <summary>Faults of a shard with <see cref="LargeData"/>. Any 40 consecutive seeds have every story in every shape.</summary>
internal sealed class LargeHistory : History
{
    public LargeHistory(int seed)
        : base(seed)
    {
        TellOneOf(
            PrimaryReturns, CrashInRollout, Rollout, LostPrimaryAfterSync, CutOffDuringResync,
            CrashDuringSync, SaturatedPrimary, ReplacedWhileSaturated, CutOffWithFollower, CrashWithFollower);
    }

    private void PrimaryReturns()
    {
        KillAndRestart(Role.Primary);
        AwaitFailover();
    }

    private void CrashInRollout()
    {
        RollUpToPrimary();
        Wait(3);
        KillAndRestart(Pick<Role[]>([Role.CurrentPrimary], [.. Replicas, Role.Primary]));
        AwaitFailover();
    }

    private void Rollout()
    {
        if (Pick(true, false))
            AttachFollower();
        RollUpToPrimary();
    }

    private void LostPrimaryAfterSync()
    {
        if (Pick(true, false))
            StopAndRestart(Role.FirstReplica);
        else
            KillAndRestart(Role.FirstReplica);
        Add("await the sync of FirstReplica", stage => stage.Find(Role.FirstReplica).AwaitSyncAsync(), isWait: true);
        Inject(Fault.KillNode, Role.Primary);
        AwaitFailover();
    }

    private void CutOffDuringResync()
    {
        PrimaryReturns();
        Inject(Fault.CutOff, Role.CurrentPrimary);
        Wait(Pick(8, 15));
    }

    // The replica is still loading its own files, receiving the primary's data, or loading that data.
    private void CrashDuringSync()
    {
        KillAndRestart(Role.FirstReplica);
        Wait(Pick(3, 11, 20));
        PrimaryReturns();
    }

    private void SaturatedPrimary()
    {
        Saturate();
        if (Pick(true, false))
            KillAndRestart(Role.LastReplica);
        Wait(20);
    }

    private void ReplacedWhileSaturated()
    {
        Saturate();
        Wait(3);
        Inject(Pick(Fault.PauseServer, Fault.PauseNode, Fault.CutOff), Role.Primary);
        AwaitFailover();
        Recover(Role.Primary);
        Wait(12);
    }

    private void CutOffWithFollower()
    {
        AttachFollower();
        Inject(Fault.CutOff, Role.Primary);
        AwaitFailover();
    }

    private void CrashWithFollower()
    {
        AttachFollower();
        KillAndRestart(Pick<Role[]>([Role.Primary], [Role.Primary, .. Replicas]));
        AwaitFailover();
    }

    // The old primary starts again when the history ends all faults.
    private void RollUpToPrimary()
    {
        foreach (var replica in Replicas)
        {
            StopAndRestart(replica);
            Add($"await the readiness of {replica}", stage => stage.Find(replica).AwaitReadyAsync(), isWait: true);
        }

        Add("stop Primary, and await its successor", stage => stage.ReplacePrimaryAsync(), isWait: true);
    }

    private void StopAndRestart(Role role)
    {
        Add($"stop {role}", stage => stage.Find(role).StopAsync());
        Restart(role);
    }

    private void KillAndRestart(params Role[] roles) =>
        Add($"kill and restart {string.Join(", ", roles)}", stage => stage.KillAndRestartAsync(roles));

    private void Saturate() => Add("saturate Primary", stage => stage.SaturatePrimaryAsync());

    private void AttachFollower() => Add("attach a follower", stage => stage.FollowPrimaryAsync(), isWait: true);
}
