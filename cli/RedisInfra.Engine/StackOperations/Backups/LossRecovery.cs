using RedisInfra.Backups;
using RedisInfra.Engine.Verifying;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Ends a deployment's <see cref="PendingLoss"/> once a restore or an import has brought its keys back.</summary>
internal sealed class LossRecovery(EngineSession session, RunningDeployment target, Action<string> print)
{
    /// <summary>Returns whether every shard has come back empty, and has not been restored since.</summary>
    /// <exception cref="CommandException">The deployment's record cannot be read.</exception>
    public async Task<bool> HasLostEverythingAsync(CancellationToken stop) => await FindAsync(stop) is { IsTotal: true };

    /// <summary>Returns null also if the record is unreadable. That must not prevent a restore, and is reported afterwards.</summary>
    public async Task<PendingLoss?> TryFindAsync(CancellationToken stop)
    {
        try
        {
            return await FindAsync(stop);
        }
        catch (CommandException)
        {
            return null;
        }
    }

    /// <exception cref="CommandException">The data would not bring the lost keys back, and the user has not accepted that.</exception>
    public void RefuseShortfall(PendingLoss? loss, RestoreRequest request, RestoredData data)
    {
        if (!MayLeaveLoss(request) && loss?.FindShortfall(request, data) is { } shortfall)
            throw Refusal($"nothing was changed. The lost keys would not come back, because {shortfall}");
    }

    /// <param name="data">Null if it is not known what was restored.</param>
    /// <exception cref="CommandException">The loss remains, or cannot be marked as ended.</exception>
    public Task AfterRestoreAsync(RestoreRequest request, RestoredData? data, CancellationToken stop) =>
        EndAsync(loss => loss.FindShortfall(request, data), MayLeaveLoss(request), stop);

    /// <exception cref="CommandException">The loss remains, or cannot be marked as ended.</exception>
    public Task AfterImportAsync(ImportRequest request, CancellationToken stop) =>
        EndAsync(loss => loss.IsEmpty ? "the source is empty" : null, request.LeavesOut.HasFlag(DataParts.LostKeys), stop);

    private static bool MayLeaveLoss(RestoreRequest request) => request.Match is not (null or "*") || request.LeavesOut.HasFlag(DataParts.LostKeys);

    private CommandException Refusal(string finding) => CommandException.Failed(
        "loss-remains",
        $"{target.Name}: {finding}. Restore a whole backup from before the loss, or add {LeaveOut.OptionsFor(DataParts.LostKeys)}");

    private async Task EndAsync(Func<PendingLoss, string?> findShortfall, bool mayRemain, CancellationToken stop)
    {
        if (await TryEndAsync(findShortfall, stop) is not { } shortfall)
            return;
        if (!mayRemain)
            throw Refusal($"keys are still lost, because {shortfall}");
        session.Warn($"{target.Name}: keys are still lost, because {shortfall}. Restore a whole backup from before the loss. {KeyLoss.HowToAccept} [loss-remains]");
    }

    /// <summary>Returns why the loss remains, or null.</summary>
    private async Task<string?> TryEndAsync(Func<PendingLoss, string?> findShortfall, CancellationToken stop)
    {
        try
        {
            if (await FindAsync(stop) is not { } loss)
                return null;
            var shortfall = findShortfall(loss);
            if (shortfall is null)
                print(await loss.EndAsync(PlatformAccess.Of(target)!));
            return shortfall;
        }
        catch (CommandException e)
        {
            throw CommandException.Failed(
                "loss-not-ended", $"{target.Name}: all keys were loaded, but `status` and updates may still report a loss: {e.Message}. {KeyLoss.HowToAccept}");
        }
    }

    private async Task<PendingLoss?> FindAsync(CancellationToken stop)
    {
        if (PlatformAccess.Of(target) is null || !(await KeyRecords.ReadAsync(session.FoundState, [target])).TryGetValue(target.Name, out var recorded))
            return null;
        return PendingLoss.Find(target, recorded, await new Verifier(session.Time).CountAsync(target, settles: true, stop));
    }
}
