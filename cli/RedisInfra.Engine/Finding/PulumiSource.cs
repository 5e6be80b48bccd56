using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Finds a stack's deployments in the outputs of its Pulumi stack.</summary>
/// <param name="notDeployed">Returns the error for a stack that no engine deployed, from a sentence that says what Pulumi knows.</param>
internal sealed class PulumiSource(StackSession session, ClusterSource cluster, Func<string, CommandException> notDeployed) : IDeploymentSource
{
    /// <exception cref="CommandException">The nodes belong to another folder, or the project was moved.</exception>
    public async Task<SourceAnswer> FindAsync(CancellationToken stop)
    {
        DeployedStack stack;
        try
        {
            (stack, var history) = await ReadAsync(stop);
            stack = await cluster.ConnectAsync(stack, stop);
            stack = stack with { Failures = await FailuresAsync(stack, history) };
        }
        catch (CommandException e)
        {
            return new(WhyNot: e);
        }

        var owner = new RecordOwner(RecordOwner.Pulumi, session.Project.Name, session.Stack);
        CommandException.ThrowFirst(new IdentityRules(EngineMemory.Of(stack.Deployments, stack.Outputs), owner, session.Project.Directory).ValidateCommand());
        return new(stack);
    }

    private async Task<(DeployedStack Stack, ImmutableArray<PulumiHistoryEntry> History)> ReadAsync(CancellationToken stop)
    {
        if (session.Pulumi is not { } pulumi)
        {
            throw EngineChoice.BelongsToPulumi(session)
                ? CommandException.Failed(MissingPulumi.Code, $"stack '{session.Stack}' is a Pulumi stack, and {MissingPulumi.Text}, or pass the stack's `targets` output with --targets FILE")
                : notDeployed("If Pulumi deployed it, install the Pulumi CLI or pass --targets FILE");
        }

        try
        {
            var outputs = pulumi.OutputsAsync(session.Stack, showSecrets: true, stop);
            var history = pulumi.HistoryAsync(session.Stack, stop);
            await Task.WhenAll(outputs, history);
            return (FromOutputs(await outputs, (await history).FirstOrDefault()), await history);
        }
        catch (CommandException e) when (e.Code == PulumiErrors.NoStack)
        {
            throw notDeployed("Pulumi has no such stack either: `pulumi whoami --verbose` shows which backend it uses");
        }
        catch (CommandException e) when (e.Code == PulumiErrors.NotLoggedIn && !EngineChoice.MayBelongToPulumi(session))
        {
            throw notDeployed("If Pulumi deployed it, run `pulumi login` first");
        }
    }

    private DeployedStack FromOutputs(JsonObject outputs, PulumiHistoryEntry? last)
    {
        if (outputs.Count == 0)
        {
            throw last is { HasFailed: true, Kind: "update" }
                ? CommandException.Failed(StackFinder.NotDeployed, $"stack '{session.Stack}' has no outputs, because no `pulumi up` has succeeded yet. Run `pulumi up --stack {session.Stack}` again")
                : notDeployed("Its Pulumi stack is empty");
        }

        return new(session, StackSource.Pulumi, TargetsIn(outputs))
        {
            Outputs = outputs,
            IsBeingUpdated = last is { IsRunning: true },
        };
    }

    // Pulumi's history also lists an update that a guard refused as failed. Such an update changed no resource, and began no change in a record.
    private static async Task<ImmutableArray<string>> FailuresAsync(DeployedStack stack, ImmutableArray<PulumiHistoryEntry> history)
    {
        var failed = history.TakeWhile(operation => operation.HasFailed).ToList();
        var operation = failed.Find(operation => operation.ChangedResources);
        if (operation is null && (failed.Count == 0 || (await stack.FindUnfinishedAsync()).Count == 0))
            return [];
        var command = operation is null or { Kind: "update" } ? "up" : operation.Kind;
        return [$"`pulumi {command}` did not finish, so the stack's outputs may be outdated"];
    }

    private ImmutableArray<RunningDeployment> TargetsIn(JsonObject outputs)
    {
        try
        {
            if (outputs["targets"] is JsonObject { Count: > 0 } found)
                return session.Services.Definition.Targets(found.ToJsonString());
        }
        catch (JsonException)
        {
            // The user's program exports something else under the name `targets`.
        }

        throw CommandException.Failed(
            "no-targets-output", $"stack '{session.Stack}' has no `targets` output that describes Redis deployments. Export it from your program, as docs/how-to/pulumi.md shows");
    }
}
