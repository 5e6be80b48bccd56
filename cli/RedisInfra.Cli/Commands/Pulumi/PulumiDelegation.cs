using System.Collections.Immutable;
using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Changes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;
using RedisInfra.Engine.Core;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary>Hands <c>preview</c>, <c>up</c> and <c>destroy</c> over to the Pulumi CLI, for a stack that only Pulumi can deploy.</summary>
/// <param name="reason">Why only Pulumi can deploy the stack.</param>
internal sealed class PulumiDelegation(Session session, ParseResult parsed, string reason)
{
    // Pulumi always lists the resources.
    private static readonly ImmutableArray<string> s_common = ["--stack", "--config", "--cwd", ShowResourcesOption.Name];

    private string Command => parsed.CommandResult.Command.Name;

    /// <summary>Returns null if the embedded engine can deploy the stack.</summary>
    public static PulumiDelegation? For(Session session, ParseResult parsed) =>
        EngineChoice.RequiresPulumi(session, out var reason) ? new(session, parsed, reason) : null;

    /// <summary>Returns null if the embedded engine must destroy the stack, because it deployed the stack or Pulumi has nothing to destroy.</summary>
    /// <exception cref="CommandException">Pulumi created the nodes of a stack that either engine can deploy.</exception>
    public static async Task<PulumiDelegation?> ForDestroyAsync(Session session, ParseResult parsed, CancellationToken stop)
    {
        var loaded = session.ReadStateOfKnownStack();
        var delegation = For(session, parsed);
        var hasEmbeddedState = loaded.Generation > 0;
        if (!hasEmbeddedState)
        {
            if (delegation is null && EngineChoice.HasNodesOfPulumi(session))
                throw CommandException.Usage("owned-by-other-engine", $"stack '{session.Stack}' was deployed with `pulumi up`. Run `pulumi destroy --stack {session.Stack}`");
            return delegation;
        }

        if (delegation is null || loaded.State.Outputs.HasDeployments)
            return null;
        // The state holds only the secrets of `render --with-secrets`.
        return await IsDeployedByPulumiAsync(session, stop) ? delegation : null;
    }

    public async Task<Preview> PreviewAsync(bool json, CancellationToken stop)
    {
        RefuseOtherOptions("--json", "--markdown", "--detailed-exitcode");
        var file = ReadConfiguration();
        await CheckPulumiAsync(stop);
        var (plan, advice) = await new PulumiEngine(session).PlanAsync(json, stop);
        if (json)
        {
            var document = RunJson.Of(session.Stack, plan);
            document["diagnostics"] = new JsonArray([.. advice.Select(each => JsonValue.Create(each.Message))]);
            session.Services.Terminal.Out.WriteLine(RunJson.Text(document));
        }

        return new(file, plan, [], advice);
    }

    public async Task<int> UpAsync(UpOptions options, CancellationToken stop)
    {
        RefuseOtherOptions("--yes", "--json", "--skip-drills");
        ReadConfiguration();
        await CheckPulumiAsync(stop);
        RequireConfirmation(options.Yes, canAsk: !options.Json);
        using var held = StackLock.TakeTemporary(session.Paths.Directory, session.Stack, session.Warn);
        return await new PulumiEngine(session).UpAsync(options.Yes, options.SkipDrills, skipPreview: false, options.Json ? PrintJson : null, stop);

        void PrintJson(Outcome outcome)
        {
            var json = RunJson.Of(session.Stack, outcome);
            json["verification"] = null; // Pulumi keeps only a summary, in the stack's outputs
            session.Output.WriteLine(RunJson.Text(json));
        }
    }

    public async Task<int> DestroyAsync(bool yes, CancellationToken stop)
    {
        RefuseOtherOptions("--yes");
        await CheckPulumiAsync(stop);
        if (EngineChoice.CreatesAksCluster(session))
            session.Warn(ClusterDeletion.DestroyWarning);
        RequireConfirmation(yes, canAsk: true);
        using var held = StackLock.TakeTemporary(session.Paths.Directory, session.Stack, session.Warn);
        return await new PulumiEngine(session).DestroyAsync(yes, stop);
    }

    private static async Task<bool> IsDeployedByPulumiAsync(Session session, CancellationToken stop)
    {
        try
        {
            return session.Pulumi is { } pulumi && (await pulumi.DeployedStacksAsync(stop)).Any(stack => stack.Name == session.Stack);
        }
        catch (CommandException e) when (e.Code == PulumiErrors.NotLoggedIn)
        {
            return false;
        }
    }

    /// <summary>Validates the stack file here, so that its errors have the same text and exit code on every platform.</summary>
    private StackFile ReadConfiguration()
    {
        if (File.Exists(session.Paths.Snapshot) && session.ReadStateOfKnownStack().State.Outputs.HasDeployments)
        {
            throw CommandException.Usage(
                "owned-by-other-engine",
                $"only Pulumi can deploy stack '{session.Stack}' now, because {reason}, but `redisinfra up` deployed it before. "
                + $"Undo that change, or back up the data and run `redisinfra destroy --stack {session.Stack}` first");
        }

        return session.ReadConfiguration().File;
    }

    /// <summary>Reports a missing CLI, login or stack before Pulumi would offer to create an account or a stack.</summary>
    private async Task CheckPulumiAsync(CancellationToken stop)
    {
        var pulumi = session.Pulumi ?? throw CommandException.Usage(
            MissingPulumi.Code, $"stack '{session.Stack}' needs `pulumi {Command}`, because {reason}, and {MissingPulumi.Text}");
        await pulumi.HistoryAsync(session.Stack, stop);
        session.Services.Terminal.Error.WriteLine($"note: running `pulumi {Command}` for stack '{session.Stack}', because {reason}");
    }

    private void RequireConfirmation(bool yes, bool canAsk)
    {
        if (yes || (canAsk && session.Services.Terminal.Interactive))
            return;
        var circumstance = canAsk ? "without a terminal" : "with --json";
        throw CommandException.Failed(
            Confirmation.Code,
            $"`pulumi {Command}` needs a confirmation, and cannot ask for it {circumstance}. Nothing was changed. To confirm, run {Command} with --yes");
    }

    private void RefuseOtherOptions(params string[] supported)
    {
        var given = parsed.CommandResult.Children.OfType<OptionResult>().Where(result => !result.Implicit).Select(result => result.Option.Name);
        var refusals = new List<string>();
        foreach (var name in given.Except(s_common.Concat(supported), StringComparer.Ordinal))
        {
            var message = $"{name}: is not available for stack '{session.Stack}', which Pulumi deploys. {AlternativeTo(name)}";
            refusals.Add(MessageCode.Append(message, "unsupported-with-pulumi"));
        }

        if (refusals.Count > 0)
            throw CommandException.Usage(string.Join(Environment.NewLine, refusals));
    }

    private string AlternativeTo(string option) => option switch
    {
        "--plan" => "Use Pulumi's update plans: `pulumi preview --save-plan FILE`, then `pulumi up --plan FILE`",
        "--html" or "--markdown" or "--junit" or "--proof" => $"Run `redisinfra verify --stack {session.Stack} {option} FILE` after the update",
        "--delete-data" => "Volumes that Pulumi keeps must be deleted on the platform, as with `kubectl delete pvc`",
        "--accept-loss" => "If the update reports lost keys, its error shows the setting that accepts the loss",
        _ => "Remove it",
    };
}
