using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Supplies the update sequence with what it needs for a <see cref="Redis"/> in a user's own program, which has no stack outputs to compare with.</summary>
internal static class ComponentUpdate
{
    /// <summary>Runs the guards and begins the update. The component is registered, and none of its platform's resources may exist yet.</summary>
    /// <param name="args">The validated arguments, with the plan, with plain references and with the located platform.</param>
    /// <param name="identity">The component's child that has its previous name.</param>
    /// <returns>The arguments with the guards' result.</returns>
    /// <exception cref="RunException">A guard refuses the update.</exception>
    public static async Task<RedisArgs> BeginAsync(RedisArgs args, ComponentIdentity identity, ComponentMemory memory)
    {
        var plan = args.Plan!;
        DeploymentRules.ThrowIfErrors(plan.Deployment, OwnershipRules.Validate(args.Platform, plan));
        _ = PulumiCli.ProjectDirectory(); // refuses an old CLI in the preview too, which takes no lock
        UpdateLock.Hold();
        var platform = args.Platform;
        var arguments = ArgumentSettings.Of(args.Topology, args.Platform.Kind, args.Platform, args.Settings);
        var planned = platform.Describe(args.Topology, args.Settings, plan) with { Arguments = ArgumentSettings.ToRecord(arguments) };
        var request = PulumiUpdate.Request([planned]) with
        {
            Confirmed = args.Confirm is null ? [] : new Dictionary<string, string>(StringComparer.Ordinal) { [plan.Deployment] = args.Confirm },
            Memory = await memory.ReadAsync(plan.Deployment),
            AccessOf = platform.AccessOf,
            OtherLocations = new KnownPlatforms(Directory.GetCurrentDirectory(), platform.Stack ?? "").LocationsOf,
        };
        var sequence = new PulumiUpdate(request, Instructions);
        var update = (await sequence.GuardAsync(_ => PortErrors(platform, plan, "port-of-other-node").Select(error => error.Under(plan.Deployment)))).Single();
        string? impact = null;
        if (update.Previous is { } previous)
        {
            var changes = SettingChange.Between(ArgumentSettings.FromRecord(previous.Applied.Arguments), arguments);
            impact = await new ChangeImpactLog(request).PrepareUpdateAsync(update, changes);
        }

        await identity.GuardAsync(planned, update.Previous, PortErrors(platform, plan, "port-of-other-deployment"));
        await sequence.BeginAsync();
        return args.With(platform, plan, new(update) { Impact = impact, Own = sequence, Memory = memory });
    }

    /// <summary>Verifies the components once they run. The SDK waits for every output, so a failure fails the update.</summary>
    public static void FinishWhenRunning(PulumiUpdate sequence, IEnumerable<Redis> components, VerificationSettings verification)
    {
        if (Deployment.Instance.IsDryRun)
            return;
        _ = Output.All(components.Select(redis => Resolve(redis, verification))).Apply(deployed => OutputGuard.RunAsync(async () =>
        {
            foreach (var redis in deployed.Select(each => each.Redis))
                redis.Args.Platform.RememberLocation(redis.Args.Plan!);
            var report = await sequence.FinishAsync(deployed, new(verification.Drills) { Budgets = verification.Budgets });
            foreach (var each in deployed)
                each.Redis.Args.Checked!.Memory?.Save(each.Applied.Running);
            return report.Passed;
        }));
    }

    // The record holds the revision that last passed its drills. A managed service has no revision of its own, so its arguments stand in.
    private static Output<DeployedComponent> Resolve(Redis redis, VerificationSettings verification) =>
        Output.Tuple(redis.Running, redis.Revision, redis.PartialError).Apply(async values =>
        {
            var (running, ofResources, partialError) = values;
            var revision = Digest.Of(string.Join('\n', [ofResources.Length > 0 ? ofResources : ArgumentsOf(redis), running.ToJson(), .. verification.Drills.Select(WireName.Of)]));
            var drilled = redis.Deployed.Record is { } record ? await record.ReadDrilledRevisionAsync() : redis.Args.Checked!.Update.Previous?.Record.DrilledRevision;
            var applied = new AppliedDeployment(running, HasChanged: revision != drilled)
            {
                IsVerified = redis.Args.Verify && IsReachable(redis.Args.Platform, redis.Args.Plan!),
                Revision = PulumiUpdate.SkipsDrills && drilled is null ? null : revision,
            };
            return new DeployedComponent(redis, applied, partialError);
        });

    private static string ArgumentsOf(Redis redis) => redis.Args.Checked!.Update.Next.Arguments is { } arguments ? string.Join('\n', arguments) : "";

    private static IEnumerable<SettingError> PortErrors(RedisPlatform platform, RedisPlan plan, string code) =>
        platform.CheckPorts(plan).Where(error => error.Code == code);

    private static string Instructions(IEnumerable<Confirmation> confirmations) =>
        $"add this line to the deployment's RedisArgs:\n  Confirm = \"{confirmations.Single().Token}\",";

    private static bool IsReachable(RedisPlatform platform, RedisPlan plan)
    {
        if (platform.CheckReachable(plan) is not { } error)
            return platform.ReachableFromHere;
        Log.Warn($"{plan.Deployment} is not verified: {error} [not-verified]");
        return false;
    }
}
