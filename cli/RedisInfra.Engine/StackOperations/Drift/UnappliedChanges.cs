using RedisInfra.Engine.Core;

namespace RedisInfra.Engine;

/// <summary>Asks a stack's engine or its cluster whether an update would change anything.</summary>
internal static class UnappliedChanges
{
    /// <summary>Fails if an update would change anything. Checks nothing for a targets file, which has no engine.</summary>
    /// <param name="why">Continues the message, such as <c>, so no proof can be written</c>.</param>
    /// <exception cref="CommandException">The stack file has changes that are not applied.</exception>
    public static async Task RefuseAsync(EngineSession session, DeployedStack stack, string why, CancellationToken stop)
    {
        if (stack.Source == StackSource.Cluster)
        {
            await StackManifests.RefuseDifferencesAsync(session, stack, why, stop);
        }
        else if (stack.Source != StackSource.TargetsFile)
        {
            var plan = stack.Source == StackSource.Embedded
                ? await PlanWithEmbeddedEngineAsync(session)
                : await PlanWithPulumiAsync(session, why, stop);
            if (plan.Changes.Any(change => !ReconfiguresProvider(change)))
                throw CommandException.Failed("changes-not-applied", $"the stack file has unapplied changes{why}: run `{stack.UpCommand}` first");
        }
    }

    // A provider's settings can differ between pipeline jobs, and after an update that adopted objects. That changes no deployment.
    private static bool ReconfiguresProvider(Operation change) =>
        change.Kind == OperationKind.Update && change.Resource.Type == "pulumi:providers:kubernetes";

    // Without a refresh, the plan has no step for an object that was deleted outside Pulumi. The program warns of it.
    private static async Task<Plan> PlanWithPulumiAsync(EngineSession session, string why, CancellationToken stop)
    {
        var (plan, advice) = await new PulumiEngine(session).PlanQuietlyAsync(session.CreateView(json: true), refresh: false, stop);
        var warnings = advice.Select(each => each.Message.Trim());
        if (warnings.FirstOrDefault(text => text.Contains($"[{ObjectComparer.MissingCode}]", StringComparison.Ordinal)) is { } missing)
            throw CommandException.Failed("changes-not-applied", $"{missing}\nthe cluster lacks objects of the stack{why}");
        return plan;
    }

    private static async Task<Plan> PlanWithEmbeddedEngineAsync(EngineSession session)
    {
        var (file, _) = session.Configure();
        using var store = session.OpenStore(file.EncryptionSalt);
        using var engine = session.CreateEngine();
        var run = await session.RunOverAsync(store.State);
        return await session.CreateView(json: false).WhileAsync("planning", () => engine.PlanAsync(run, store.State));
    }
}
