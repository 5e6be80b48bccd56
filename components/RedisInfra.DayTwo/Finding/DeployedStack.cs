using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>A stack's running deployments, whichever engine deployed them.</summary>
internal sealed record DeployedStack(IStackContext Context, StackSource Source, ImmutableArray<RunningDeployment> Deployments)
{
    /// <summary>The stack's outputs, with their secrets. Empty for a targets file.</summary>
    public JsonObject Outputs { get; init; } = [];

    /// <summary>What went wrong in the last update.</summary>
    public ImmutableArray<string> Failures { get; init; } = [];

    /// <summary>Whether Pulumi's backend reports a running update, which may be on another machine.</summary>
    public bool IsBeingUpdated { get; init; }

    /// <summary>Why a deployment on Kubernetes was not found in its cluster, by name. <see cref="Deployments"/> still has it if outputs describe it.</summary>
    public ImmutableSortedDictionary<string, CommandException> Unreachable { get; init; } = ImmutableSortedDictionary<string, CommandException>.Empty;

    /// <summary>Whether the deployments were found in the cluster, and Pulumi did not apply them.</summary>
    public bool IsRendered { get; init; }

    /// <summary>The command that updates the stack, for messages.</summary>
    public string UpCommand => this switch
    {
        { IsRendered: true } => $"redisinfra render --stack {Context.Stack} --with-secrets --out DIR && kubectl apply -f DIR",
        { Source: StackSource.Embedded } => $"redisinfra up --stack {Context.Stack}",
        _ => $"pulumi up --stack {Context.Stack}",
    };

    /// <summary>Returns the named deployment, or all deployments if no name is given.</summary>
    /// <exception cref="CommandException">There is no deployment of that name, or its cluster cannot be used.</exception>
    public IReadOnlyList<RunningDeployment> Choose(string? name)
    {
        RequireReachable(name);
        var chosen = Deployments.Where(d => name is null || d.Name == name).ToList();
        if (name is not null && chosen.Count == 0)
            throw UnknownDeployment(name, Deployments.Select(d => d.Name));
        return chosen;
    }

    /// <summary>Returns the error for a <c>--deployment</c> that names none of the known deployments.</summary>
    public static CommandException UnknownDeployment(string name, IEnumerable<string> known) =>
        CommandException.Usage("unknown-deployment", $"--deployment {name}: {NameSuggestions.Message("deployment", name, known)}");

    /// <summary>Reads the deployments' records, by name. A deployment without one is left out.</summary>
    /// <exception cref="CommandException">A record is damaged, or has a newer format.</exception>
    public async Task<Dictionary<string, DeploymentRecord>> ReadRecordsAsync()
    {
        var records = new Dictionary<string, DeploymentRecord>(StringComparer.Ordinal);
        foreach (var deployment in Deployments)
        {
            var contents = PlatformAccess.Of(deployment) is { } access ? await access.InspectAsync() : null;
            if (contents?.Failure is { } failure)
                Context.Warn(MessageCode.Append($"{deployment.Name}: cannot read the deployment record, because {failure}", RecordStore.Unreachable));
            if (contents?.Parse() is { } record)
                records[deployment.Name] = record;
        }

        return records;
    }

    /// <summary>Returns the names of the deployments whose record shows an update that began and did not finish. A record that cannot be read shows none.</summary>
    public async Task<HashSet<string>> FindUnfinishedAsync()
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var deployment in Deployments)
        {
            try
            {
                if (PlatformAccess.Of(deployment) is { } access && await access.ReadRecordAsync() is { Pending: not null })
                    names.Add(deployment.Name);
            }
            catch (CommandException)
            {
                // The commands that depend on the record report this error. The others, such as `backup`, must still work.
            }
        }

        return names;
    }

    /// <summary>Locks the stack against other commands and updates, including a <c>pulumi up</c> in the same project directory.</summary>
    /// <exception cref="CommandException">Another run is using the stack.</exception>
    public IDisposable? Lock() => Source switch
    {
        StackSource.Embedded => StackLock.Take(Context.StateDirectory, Context.Stack),
        _ when IsBeingUpdated => throw PulumiErrors.Locked(Context.Stack),
        _ => StackLock.TakeTemporary(Context.StateDirectory, Context.Stack, Context.Warn),
    };

    /// <summary>Takes <see cref="Lock"/>. For deployments on Kubernetes, also takes their Leases, which lock out commands on other machines.</summary>
    /// <exception cref="CommandException">Another run is using the stack or one of the deployments, or another server answers in a node's place.</exception>
    public Task<OperationLock> LockAsync(IEnumerable<RunningDeployment> deployments, CancellationToken stop) => LockAsync([.. deployments], Lock, stop);

    /// <summary>Locks one deployment, for a command that only moves its data. Such commands may run on the other deployments, but updates may not.</summary>
    /// <exception cref="CommandException">Another run is using the whole stack or this deployment, or another server answers in a node's place.</exception>
    public Task<OperationLock> LockDeploymentAsync(RunningDeployment deployment, CancellationToken stop)
    {
        IDisposable? LockHere() => IsBeingUpdated
            ? throw PulumiErrors.Locked(Context.Stack)
            : StackLock.TakeDeployment(Context.StateDirectory, Context.Stack, deployment.Name, Context.Warn);

        return LockAsync([deployment], LockHere, stop);
    }

    private async Task<OperationLock> LockAsync(List<RunningDeployment> deployments, Func<IDisposable?> lockHere, CancellationToken stop)
    {
        var wrongServers = await Task.WhenAll(deployments.Select(new Verifier(Context.Time).FindWrongServersAsync));
        if (wrongServers.SelectMany(problems => problems).FirstOrDefault() is { } problem)
            throw CommandException.Failed(problem);
        return await OperationLock.TakeAsync(lockHere(), deployments, Context.Time, stop);
    }

    /// <param name="name">The deployment that must be reachable, or null for all.</param>
    private void RequireReachable(string? name)
    {
        var lines = Unreachable.Where(each => name is null || each.Key == name)
            .Select(each => each.Value.Message)
            .Distinct(StringComparer.Ordinal)
            .ToList();
        if (lines.Count == 0)
            return;
        if (name is null && Deployments.Any(d => !Unreachable.ContainsKey(d.Name)))
            lines.Add("pass --deployment NAME to work on another deployment");
        throw CommandException.Failed(string.Join(Environment.NewLine, lines));
    }
}
