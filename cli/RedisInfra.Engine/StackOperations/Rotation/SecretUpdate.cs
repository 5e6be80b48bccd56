using System.Collections.Immutable;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>The steps that <c>rotate</c> and <c>revoke</c> share: they change secrets with the stack's engine, and wait for the nodes.</summary>
internal sealed class SecretUpdate
{
    private readonly EngineSession _session;
    private readonly List<RunningDeployment> _deployments;

    /// <param name="names">The deployments whose secrets change.</param>
    /// <exception cref="CommandException">The stack was found in its cluster, and one of these deployments cannot be reached.</exception>
    public SecretUpdate(EngineSession session, DeployedStack stack, IReadOnlyCollection<string> names)
    {
        (_session, Stack) = (session, stack);
        if (stack.Source == StackSource.Cluster)
        {
            _deployments = [.. names.SelectMany(stack.Choose)];
            Rendered = new RenderedRotation(session, stack, _deployments);
        }
        else
        {
            // Pulumi reaches the cluster by itself, so its stacks are rotated even if this command cannot.
            _deployments = [.. stack.Deployments.Where(d => names.Contains(d.Name, StringComparer.Ordinal))];
        }
    }

    public DeployedStack Stack { get; }

    /// <summary>Applies the changes to a stack that was found in its cluster. Null if an engine applies them.</summary>
    public RenderedRotation? Rendered { get; }

    public Task<OperationLock> LockAsync(CancellationToken stop)
    {
        // The embedded engine takes the stack's lock itself, when it opens its state.
        var stackLock = Stack.Source == StackSource.Pulumi ? Stack.Lock() : null;
        return OperationLock.TakeAsync(stackLock, _deployments, _session.Time, stop);
    }

    /// <summary>Waits until the pods have the changed Secrets, which takes up to a minute. Until then they use secrets that the next update would revoke.</summary>
    public async Task WaitForPodsAsync(bool certificates, CancellationToken stop)
    {
        foreach (var deployment in _deployments)
        {
            var maintenance = NodeMaintenance.Of(deployment, _session.Time);
            await maintenance.RequireSteadyAsync(stop);
            await _session.CreateView(json: false).WhileAsync($"waiting for the nodes of {deployment.Name}", async () =>
            {
                await maintenance.WaitForSecretsAsync(certificates, stop);
                return true;
            });
        }
    }

    /// <summary>Checks the deployment records, because a rotation that failed only its verification leaves no change for Pulumi's preview to show.</summary>
    public async Task RefuseUnfinishedRotationAsync()
    {
        var records = await Stack.ReadRecordsAsync();
        foreach (var deployment in Stack.Deployments)
        {
            // Without a record, any failed update may have been a rotation.
            var isUnfinished = records.TryGetValue(deployment.Name, out var record)
                ? RotationRules.HasUnfinishedRotation(record)
                : !Stack.Failures.IsEmpty;
            if (isUnfinished)
            {
                throw CommandException.Failed(
                    RotationRules.Unfinished,
                    $"{deployment.Name}: the last update did not finish, so nodes may be between two rotations. Nothing was changed. Run `{Stack.UpCommand}` first");
            }
        }
    }

    /// <summary>Edits the stack file and deploys it. The caller has checked that there is no other change to confirm.</summary>
    /// <returns>False if the embedded engine's update failed, and has reported why.</returns>
    public async Task<bool> ApplyAsync(ImmutableArray<SettingEdit> edits, CancellationToken stop)
    {
        EditStackFile(edits);
        if (Stack.Source == StackSource.Embedded)
            return await _session.ApplyRotationAsync(stop) == ExitCodes.Done;
        try
        {
            if (Rendered is null)
            {
                await new PulumiEngine(_session).UpAsync(yes: true, skipDrills: true, skipPreview: true, printJson: null, stop);
            }
            else
            {
                await Rendered.ApplyAsync(stop);
                _session.Output.WriteLine("Manifests that were rendered earlier hold outdated secrets. Commit the stack file, and render again before your next `kubectl apply`");
            }

            return true;
        }
        catch (Exception) when (!edits.IsEmpty)
        {
            _session.Error($"the stack file is edited, but the update did not finish. Run `{Stack.UpCommand}` to finish the rotation [update-required]");
            throw;
        }
    }

    public void EditStackFile(ImmutableArray<SettingEdit> edits)
    {
        if (!edits.IsEmpty)
            StackEditor.SetAll(_session.Project, _session.Stack, edits.Select(edit => edit with { Path = edit.Path.Insert(0, "deployments") }));
        foreach (var (path, value) in edits)
            _session.Output.WriteLine($"Pulumi.{_session.Stack}.yaml: {string.Join('.', path)} is now {value}");
    }

    /// <summary>Reads the passwords that a deployment has now.</summary>
    /// <exception cref="CommandException">Its nodes or its secrets cannot be reached.</exception>
    public async Task<PasswordRevocation> OpenRevocationAsync(string deployment)
    {
        var running = Stack.Choose(deployment).Single();
        return await PasswordRevocation.OpenAsync(PlatformAccess.Of(running), DeploymentSpec.Of(running), _session.Time)
            ?? throw CommandException.Failed("not-revoked", $"{deployment}: a revocation must read the deployment's secrets and connect to its nodes, and cannot from here");
    }

    /// <summary>Makes sure that no node has a previous password of these users, even after a restart, and closes their connections.</summary>
    /// <param name="users">By deployment. The platform's files must no longer have their previous passwords.</param>
    public async Task FinishRevocationAsync(IReadOnlyDictionary<string, string[]> users, CancellationToken stop)
    {
        await WaitForPodsAsync(certificates: false, stop);
        foreach (var (deployment, names) in users)
        {
            using var revocation = await OpenRevocationAsync(deployment);
            await revocation.RemovePreviousAsync(names);
            await revocation.CloseConnectionsAsync(names);
            var whose = $"{(names.Length == 1 ? "user" : "users")} {AccessChangeText.List(names)}";
            _session.Output.WriteLine($"{deployment}: no node accepts a previous password of {whose}, and all connections from before are closed");
        }
    }
}
