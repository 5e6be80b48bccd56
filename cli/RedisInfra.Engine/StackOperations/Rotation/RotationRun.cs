using System.Collections.Immutable;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Carries out one rotation: edits the stack file, applies it with the stack's engine, and revokes the previous passwords after a grace period.</summary>
internal sealed class RotationRun(EngineSession session, SecretUpdate update, Rotation rotation)
{
    private DeployedStack Stack => update.Stack;

    /// <param name="grace">How long the previous passwords keep working. If it is null, they work for the deployment's overlap.</param>
    /// <exception cref="CommandException">The rotation is impossible or unsafe now, or its update did not finish.</exception>
    public static async Task<RotationOutcome> RunAsync(EngineSession session, StackFinder finder, Rotation rotation, TimeSpan? grace, CancellationToken stop)
    {
        var config = session.ReadConfiguration().Config;
        var edits = rotation.Edits(config);
        var stack = await finder.FindAsync(stop);
        var run = new RotationRun(session, new(session, stack, [.. edits.Select(edit => edit.Path[0]).Distinct(StringComparer.Ordinal)]), rotation);
        if (stack.Source != StackSource.TargetsFile)
            return await run.RotateAsync(grace is { } period ? (period, rotation.UsersOf(config)) : null, stop);

        if (grace is not null)
            throw CommandException.Usage("conflicting-options", "--grace: needs to run two updates, and with --targets `rotate` only edits the stack file. Remove one of the two options");
        await run.EditOnlyAsync(edits);
        return RotationOutcome.Prepared;
    }

    /// <param name="revocation">When to revoke whose previous passwords, by deployment. Null to leave them their overlap.</param>
    public async Task<RotationOutcome> RotateAsync((TimeSpan Grace, Dictionary<string, string[]> Users)? revocation, CancellationToken stop)
    {
        // This fails before anything is changed if the last step could not reach the nodes.
        foreach (var deployment in revocation?.Users.Keys.AsEnumerable() ?? [])
            (await update.OpenRevocationAsync(deployment)).Dispose();

        var closingEdits = rotation.ClosingEdits(ReadConfig());
        await using (var held = await update.LockAsync(stop))
        {
            if (!await PrepareAsync(held.Stop))
                return RotationOutcome.Prepared;
            await update.WaitForPodsAsync(rotation.Certificates, held.Stop);
            if (!await update.ApplyAsync(rotation.Edits(ReadConfig()), held.Stop))
                return RotationOutcome.Failed;
        }

        foreach (var step in rotation.NextSteps(ReadConfig(), session.Stack))
            session.Output.WriteLine(step);
        return revocation is var (grace, users) ? await RevokeAsync(grace, users, closingEdits, stop) : RotationOutcome.Rotated;
    }

    /// <summary>Edits the stack file and prints the command that applies it, because a targets file gives no access to an engine.</summary>
    private async Task EditOnlyAsync(ImmutableArray<SettingEdit> edits)
    {
        using var held = Stack.Lock();
        await update.RefuseUnfinishedRotationAsync();
        update.EditStackFile(edits);
        session.Output.WriteLine($"Nothing is rotated yet. Run `{Stack.UpCommand}` before you rotate again [update-required]");
    }

    /// <summary>Checks that the nodes accept the next secrets. Returns false if the user must distribute a new CA bundle first.</summary>
    private async Task<bool> PrepareAsync(CancellationToken stop)
    {
        if (update.Rendered is null)
        {
            // Refuse unapplied changes, because nodes accept passwords only one rotation ahead.
            // A node that missed one rotation would be locked out by the next.
            await UnappliedChanges.RefuseAsync(session, Stack, ", possibly from an earlier rotation", stop);
            if (Stack.Source == StackSource.Pulumi)
                await update.RefuseUnfinishedRotationAsync();
            return true;
        }

        var changesCaBundle = await update.Rendered.PrepareAsync(rotation, stop);
        if (changesCaBundle)
        {
            session.Output.WriteLine(
                "Nothing is rotated yet. This machine lacked the key of the next CA, so the nodes now trust a new one. Restart the applications whose Secret "
                + "the stack delivers, and give any others the CA bundle from "
                + $"`redisinfra outputs --stack {session.Stack}`, then run this command again in this directory [ca-bundle-changed]");
        }

        return !changesCaBundle;
    }

    /// <summary>Waits for the grace period without the lock. Then checks that the stack is unchanged, and revokes the previous passwords.</summary>
    private async Task<RotationOutcome> RevokeAsync(
        TimeSpan grace, Dictionary<string, string[]> users, ImmutableArray<SettingEdit> edits, CancellationToken stop)
    {
        var countsBefore = rotation.RotationCounts(ReadConfig());
        var isRevoked = false;
        try
        {
            if (grace > TimeSpan.Zero)
                session.Output.WriteLine($"The previous passwords are revoked in {Duration.Format(grace)}");
            await Task.Delay(grace, session.Time, stop);
            await using var held = await update.LockAsync(stop);
            if (rotation.RotationCounts(ReadConfig()) != countsBefore)
                throw CommandException.Failed("concurrent-rotation", "the passwords were rotated again during the grace period");
            if (update.Rendered is null)
                await UnappliedChanges.RefuseAsync(session, Stack, " because it was edited during the grace period", held.Stop);
            else
                await update.Rendered.PrepareAsync(rotation, held.Stop);
            await update.WaitForPodsAsync(certificates: false, held.Stop);
            if (!await RevokedUsers.RunUpdateAsync(users, () => update.ApplyAsync(edits, held.Stop)))
                return RotationOutcome.Failed;
            await update.FinishRevocationAsync(users, held.Stop);
            isRevoked = true;
            return RotationOutcome.Rotated;
        }
        finally
        {
            if (!isRevoked)
                session.Error($"the previous passwords may still work. Run `{Stack.UpCommand}`, and then `redisinfra revoke --stack {session.Stack} --user NAME` [not-revoked]");
        }
    }

    private StackConfig ReadConfig() => session.ReadConfiguration().Config;
}
