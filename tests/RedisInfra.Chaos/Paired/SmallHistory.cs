namespace RedisInfra.Chaos.Paired;

/// <summary>Faults of a shard with so little data that loads, saves and syncs take no time.</summary>
internal sealed class SmallHistory : History
{
    private readonly int? _step;

    /// <param name="step">The step at which to interrupt a hand-over, instead of the seed's own.</param>
    public SmallHistory(int seed, int? step)
        : base(seed)
    {
        _step = step;
        TellOneOf(
            InterruptedSwitchover, SecondFailure, InterruptedFailover, LostPrimary,
            RestartInMinority, CrashAheadOfReplicas, RandomFaults);
    }

    private void InterruptedSwitchover()
    {
        var interruption = DrawInterruption();
        var hitsScripts = interruption.Fault is Fault.PauseScripts or Fault.KillScripts;
        var victim = hitsScripts ? Role.Primary : Pick(Role.Primary, Role.FirstReplica);
        Add($"stop Primary, {interruption} on {victim}", stage => stage.StopPrimaryAsync(interruption, victim));
        Hold(canFailOver: victim == Role.Primary || Shape.Replicas > 1);

        // A primary may serve while its scripts are paused. They resume only after the voters have had time to act.
        if (interruption.Fault == Fault.PauseScripts)
            Wait(8);
    }

    private void InterruptedFailover()
    {
        var interruption = DrawInterruption();
        Add($"KillNode Primary, {interruption} on the candidate", stage => stage.KillPrimaryAsync(interruption));
        Hold(canFailOver: Shape.Replicas > 1);
    }

    private void SecondFailure()
    {
        Inject(DrawOutage(), Role.Primary);
        AwaitFailover();
        Inject(Pick(Fault.KillNode, DrawOutage()), Role.CurrentPrimary);
        if (Shape.Replicas > 1 && Pick(true, false))
            AwaitFailover();
        Recover(Role.Primary);
        Wait(1);
    }

    private void LostPrimary()
    {
        if (Pick(true, false))
            Inject(Pick(Fault.KillScripts, Fault.PauseScripts), Pick(Role.Primary, Role.FirstReplica));
        if (!Shape.IsCluster && Pick(true, false))
            Inject(DrawOutage(), Role.FirstVoter);
        Inject(DrawOutage(), Role.Primary);
        Hold(canFailOver: true);
    }

    private void RestartInMinority()
    {
        Inject(Fault.CutOff, Role.Primary);
        if (Shape.Replicas > 1)
            Inject(Fault.CutOff, Pick(Role.FirstReplica, Role.LastReplica));
        if (!Shape.IsCluster && Pick(true, false))
            Inject(Fault.CutOff, Role.FirstVoter);
        AwaitFailover();
        Inject(Fault.KillNode, Role.Primary);
        Restart(Role.Primary);
        Wait(Pick(4, 12));
    }

    private void CrashAheadOfReplicas()
    {
        foreach (var replica in Replicas)
            Inject(Pick(Fault.PauseServer, Fault.PauseNode, Fault.CutOff), replica);
        Add("fill the replicas' sockets", stage => stage.FillReplicaSocketsAsync());
        Wait(BriefSeconds);
        Inject(Fault.KillNode, Role.Primary);
        Recover(Role.FirstReplica);
        if (Pick(false, true))
            Wait(1);
        if (Shape.Replicas > 1 && Pick(true, false))
        {
            // The primary starts while its other replica is still silent.
            Recover(Role.Primary);
            AwaitFailover();
        }
    }

    private void RandomFaults()
    {
        Role[] others = [Role.FirstReplica, Role.LastReplica, Role.FirstVoter, Role.LastVoter];
        var first = Pick(others);
        Inject(DrawOutage(), first);
        Wait(Pick(1, 8));
        Inject(Pick(Enum.GetValues<Fault>()), Pick(others));
        Inject(DrawOutage(), Role.Primary);
        Wait(1);
        Recover(first);
        Wait(Pick(1, 10));
    }

    private void Hold(bool canFailOver)
    {
        if (Random.Next(4) == 0)
            Wait(BriefSeconds);
        else if (canFailOver)
            AwaitFailover();
        else
            Wait(8);
    }

    // A cluster's hand-over is a single request.
    private Interruption DrawInterruption()
    {
        var step = 1 + Random.Next(Shape.IsCluster ? 1 : 8);
        return new(Pick(Enum.GetValues<Fault>()), _step ?? step, IsAfter: Pick(true, false));
    }
}
