using System.Collections.Immutable;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Carries out one rotation: edits the stack file, applies it with the stack's engine, and revokes the previous passwords after a grace period.</summary>
internal sealed class RotationRun
{
    private readonly DeployedStack _stack;
    private readonly EngineSession _session;
    private readonly Rotation _rotation;
    private readonly List<RunningDeployment> _deployments;

    /// <summary>Applies the rotation to a stack that was found in its cluster. Null if an engine applies it.</summary>
    private readonly RenderedRotation? _rendered;

    /// <param name="names">The deployments whose secrets are rotated.</param>
    /// <exception cref="CommandException">The stack was found in its cluster, and one of these deployments cannot be reached.</exception>
    private RotationRun(EngineSession session, DeployedStack stack, Rotation rotation, IReadOnlyCollection<string> names)
    {
        _stack = stack;
        _session = session;
        _rotation = rotation;
        if (stack.Source == StackSource.Cluster)
        {
            _deployments = [.. names.SelectMany(stack.Choose)];
            _rendered = new RenderedRotation(session, stack, _deployments, rotation);
        }
        else
        {
            // Pulumi reaches the cluster by itself, so its stacks are rotated even if this command cannot.
            _deployments = [.. stack.Deployments.Where(d => names.Contains(d.Name, StringComparer.Ordinal))];
        }
    }

    private TextWriter Output => _session.Output;

    /// <param name="grace">How long the previous passwords keep working. If it is null, they work until the next rotation.</param>
    /// <exception cref="CommandException">The rotation is impossible or unsafe now, or its update did not finish.</exception>
    public static async Task<RotationOutcome> RunAsync(EngineSession session, StackFinder finder, Rotation rotation, TimeSpan? grace, CancellationToken stop)
    {
        var edits = rotation.Edits(session.ReadConfiguration().Config);
        var stack = await finder.FindAsync(stop);
        var run = new RotationRun(session, stack, rotation, [.. edits.Select(edit => edit.Path[0]).Distinct(StringComparer.Ordinal)]);
        if (stack.Source != StackSource.TargetsFile)
            return await run.RotateAsync(grace, stop);

        if (grace is not null)
            throw CommandException.Usage("conflicting-options", "--grace: needs to run two updates, and with --targets `rotate` only edits the stack file. Remove one of the two options");
        await run.EditOnlyAsync(edits);
        return RotationOutcome.Prepared;
    }

    private async Task<RotationOutcome> RotateAsync(TimeSpan? grace, CancellationToken stop)
    {
        await using (var held = await LockAsync(stop))
        {
            if (!await PrepareAsync(held.Stop))
                return RotationOutcome.Prepared;
            await WaitForPodsAsync(held.Stop);
            var outcome = await ApplyAsync(_rotation.Edits(ReadConfig()), held.Stop);
            if (outcome != RotationOutcome.Rotated || _rotation.Certificates)
                return outcome;
        }

        Output.WriteLine($"Get the new passwords for your applications with `redisinfra outputs --stack {_session.Stack} --show-secrets`");
        if (grace is not { } period)
        {
            Output.WriteLine("The previous passwords work until the next rotation");
            return RotationOutcome.Rotated;
        }

        Output.WriteLine($"The previous passwords work for another {Duration.Format(period)}");
        await using var heldForRevocation = await WaitUntilRevocableAsync(period, stop);
        return await ApplyAsync(_rotation.RevocationEdits(ReadConfig()), heldForRevocation.Stop);
    }

    /// <summary>Edits the stack file and prints the command that applies it, because a targets file gives no access to an engine.</summary>
    private async Task EditOnlyAsync(ImmutableArray<SettingEdit> edits)
    {
        using var held = _stack.Lock();
        await RefuseUnfinishedRotationAsync();
        EditStackFile(edits);
        Output.WriteLine($"Nothing is rotated yet. Run `{_stack.UpCommand}` before you rotate again [update-required]");
    }

    /// <summary>Checks that the nodes accept the next secrets. Returns false if the user must distribute a new CA bundle first.</summary>
    private async Task<bool> PrepareAsync(CancellationToken stop)
    {
        if (_rendered is null)
        {
            // Refuse unapplied changes, because nodes accept passwords only one rotation ahead.
            // A node that missed one rotation would be locked out by the next.
            await UnappliedChanges.RefuseAsync(_session, _stack, ", possibly from an earlier rotation", stop);
            if (_stack.Source == StackSource.Pulumi)
                await RefuseUnfinishedRotationAsync();
            return true;
        }

        var changesCaBundle = await _rendered.PrepareAsync(stop);
        if (changesCaBundle)
        {
            Output.WriteLine(
                "Nothing is rotated yet. This machine lacked the key of the next CA, so the nodes now trust a new one. Give your applications the CA bundle from "
                + $"`redisinfra outputs --stack {_session.Stack}`, then run this command again in this directory [ca-bundle-changed]");
        }

        return !changesCaBundle;
    }

    /// <summary>Waits for the grace period without the lock. Then takes the lock, checks that the stack is unchanged, and returns the lock.</summary>
    private async Task<OperationLock> WaitUntilRevocableAsync(TimeSpan grace, CancellationToken stop)
    {
        var config = ReadConfig();
        var countsBefore = _rotation.RotationCounts(config);
        var revocation = string.Join(", ", _rotation.RevocationEdits(config).Select(edit => $"`{string.Join('.', edit.Path)}: {edit.Value}`"));
        OperationLock? held = null;
        try
        {
            await Task.Delay(grace, _session.Time, stop);
            held = await LockAsync(stop);
            if (_rotation.RotationCounts(ReadConfig()) != countsBefore)
                throw CommandException.Failed("concurrent-rotation", "the passwords were rotated again during the grace period");
            if (_rendered is null)
                await UnappliedChanges.RefuseAsync(_session, _stack, " because it was edited during the grace period", held.Stop);
            else
                await _rendered.PrepareAsync(held.Stop);
            await WaitForPodsAsync(held.Stop);
            return held;
        }
        catch (Exception)
        {
            _session.Error($"the previous passwords still work. To revoke them, set {revocation} in Pulumi.{_session.Stack}.yaml and run `{_stack.UpCommand}`");
            if (held is not null)
                await held.DisposeAsync();
            throw;
        }
    }

    // Waits until the pods have the changed Secrets, which takes up to a minute after an update. Until then they use secrets that the next update would revoke.
    private async Task WaitForPodsAsync(CancellationToken stop)
    {
        foreach (var deployment in _deployments)
        {
            var maintenance = NodeMaintenance.Of(deployment, _session.Time);
            await maintenance.RequireSteadyAsync(stop);
            await _session.CreateView(json: false).WhileAsync($"waiting for the nodes of {deployment.Name}", async () =>
            {
                await maintenance.WaitForSecretsAsync(_rotation.Certificates, stop);
                return true;
            });
        }
    }

    // Checks the deployment records, because a rotation that failed only its verification leaves no change for Pulumi's preview to show.
    private async Task RefuseUnfinishedRotationAsync()
    {
        var records = await _stack.ReadRecordsAsync();
        foreach (var deployment in _stack.Deployments)
        {
            // Without a record, any failed update may have been a rotation.
            var isUnfinished = records.TryGetValue(deployment.Name, out var record)
                ? RotationRules.HasUnfinishedRotation(record)
                : !_stack.Failures.IsEmpty;
            if (isUnfinished)
            {
                throw CommandException.Failed(
                    RotationRules.Unfinished,
                    $"{deployment.Name}: the last update did not finish, so nodes may be between two rotations. Nothing was changed. Run `{_stack.UpCommand}` first");
            }
        }
    }

    private Task<OperationLock> LockAsync(CancellationToken stop)
    {
        // The embedded engine takes the stack's lock itself, when it opens its state.
        var stackLock = _stack.Source == StackSource.Pulumi ? _stack.Lock() : null;
        return OperationLock.TakeAsync(stackLock, _deployments, _session.Time, stop);
    }

    private async Task<RotationOutcome> ApplyAsync(ImmutableArray<SettingEdit> edits, CancellationToken stop)
    {
        EditStackFile(edits);
        // The caller has checked that these edits are the only change, so there is nothing else to confirm.
        if (_stack.Source == StackSource.Embedded)
            return await _session.ApplyRotationAsync(stop) == ExitCodes.Done ? RotationOutcome.Rotated : RotationOutcome.Failed;
        try
        {
            if (_rendered is null)
            {
                await new PulumiEngine(_session).UpAsync(yes: true, skipDrills: true, skipPreview: true, printJson: null, stop);
            }
            else
            {
                await _rendered.ApplyAsync(stop);
                Output.WriteLine("Manifests that were rendered earlier hold outdated secrets. Commit the stack file, and render again before your next `kubectl apply`");
            }

            return RotationOutcome.Rotated;
        }
        catch (Exception)
        {
            _session.Error($"the stack file is edited, but the update did not finish. Run `{_stack.UpCommand}` to finish the rotation [update-required]");
            throw;
        }
    }

    private void EditStackFile(ImmutableArray<SettingEdit> edits)
    {
        StackEditor.SetAll(_session.Project, _session.Stack, edits.Select(edit => edit with { Path = edit.Path.Insert(0, "deployments") }));
        foreach (var (path, value) in edits)
            Output.WriteLine($"Pulumi.{_session.Stack}.yaml: {string.Join('.', path)} is now {value}");
    }

    private StackConfig ReadConfig() => _session.ReadConfiguration().Config;
}
