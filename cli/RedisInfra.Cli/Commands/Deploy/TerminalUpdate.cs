using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Changes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Engine.Verifying;
using RedisInfra.Stacks;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Commands;

/// <summary>The questions and the output of an update by the embedded engine.</summary>
internal sealed class TerminalUpdate : EmbeddedUpdate
{
    private readonly Session _session;
    private readonly UpOptions _options;
    private readonly ITerminalView _view;
    private HashSet<string> _earlierDeployments = [];
    private string? _newDeployment;

    public TerminalUpdate(Session session, UpOptions options, CancellationToken stop)
        : this(session, session.CreateView(options.Json), options, stop)
    {
    }

    private TerminalUpdate(Session session, ITerminalView view, UpOptions options, CancellationToken stop)
        : base(session, view, options, stop) => (_session, _view, _options) = (session, view, options);

    protected override void CheckPlan(Plan plan, StackFile file) => _options.SavedPlan?.Check(_session.Stack, plan, file);

    protected override async Task<bool> ConfirmAsync(
        Plan plan, StackFile file, StackConfig config, StackState state, StackDrills drills, ImmutableArray<Confirmation> unconfirmed)
    {
        if (!_options.Json)
        {
            var impacts = await _session.AnalyzeAsync(plan, file, config, state, drills);
            var running = _session.Targets(state);
            _earlierDeployments = [.. running.Select(deployment => deployment.Name)];
            if (!_options.ShowResources)
                _view.Outline = PlanOutline.Of(plan, running, config.Deployments);
            PlanText.Write(_session.Console, plan, _view.Outline);
            ChangeText.Write(_session.Console, impacts);
        }

        return Confirm(plan, unconfirmed);
    }

    protected override void PrintSummary(Outcome outcome, TimeSpan elapsed)
    {
        if (!_options.Json)
            View.Print(DisplayText.Summary(outcome, elapsed));
    }

    protected override void PrintOutputs(StackOutputs outputs)
    {
        if (_options.Json)
            return;
        OutputsText.Write(_session.Console, outputs.Masked);
        var deployments = (outputs.Masked["deployments"] as JsonObject ?? []).Select(deployment => deployment.Key);
        _newDeployment = deployments.FirstOrDefault(name => !_earlierDeployments.Contains(name));
    }

    protected override void ReportFailures(Outcome outcome)
    {
        if (_options.Json)
            PrintJson(outcome, report: null);
        foreach (var failure in outcome.Failures.DistinctBy(f => f.Message, StringComparer.Ordinal))
            _session.Error(failure.ToString());
        if (outcome.Interrupted)
            _session.Error("interrupted: operations in progress finished, and the rest were not started. Run up again to continue [interrupted]");
    }

    protected override async Task ReportResultAsync(
        Outcome outcome, VerificationReport report, ImmutableArray<Confirmation> losses, IReadOnlyCollection<string> canaryNodes)
    {
        if (_options.Json)
            PrintJson(outcome, report);
        else
            ReportText.Write(_session.Console, report);
        if (!losses.IsEmpty)
            View.Print($"To accept the loss without a flag, {StackPreflight.Instructions(_session.Stack, losses)}");
        foreach (var reportFile in _options.Reports)
            await reportFile.WriteAsync(report, Stop);
        if (canaryNodes.Count > 0)
            PrintCanaryNote(canaryNodes);
        else if (report.Passed && _newDeployment is { } deployment)
            PrintConnectionHint(deployment);
    }

    /// <summary>Asks the user before a deployment loses its data. Returns whether the update may continue.</summary>
    private bool Confirm(Plan plan, ImmutableArray<Confirmation> unconfirmed)
    {
        if (_options.Yes || _options.SavedPlan is not null)
            return true;

        var terminal = _session.Services.Terminal;
        if (!unconfirmed.IsEmpty && !terminal.Interactive)
        {
            foreach (var confirmation in unconfirmed)
                _session.Error($"{confirmation.Deployment}: {confirmation.Consequence} There is no terminal to ask for confirmation, so run up with --yes [{Confirmation.Code}]");
            terminal.Error.WriteLine($"Nothing was changed. To confirm without --yes, {StackPreflight.Instructions(_session.Stack, unconfirmed)}");
            return false;
        }

        if (plan.LosesData)
            return terminal.ConfirmOrProceed("This deletes data. Continue?");
        if (unconfirmed.IsEmpty)
            return true;
        return terminal.ConfirmOrProceed($"{string.Concat(unconfirmed.Select(each => $"{each.Deployment}: {each.Consequence} "))}Continue?");
    }

    private void PrintCanaryNote(IReadOnlyCollection<string> nodes)
    {
        var names = string.Join(" and ", nodes);
        var verb = nodes.Count == 1 ? "is" : "are";
        View.Print($"{names} {verb} changed; the other nodes are not. Run `up` to continue, or revert the settings and run `up` to roll back");
    }

    private void PrintConnectionHint(string deployment)
    {
        var stack = _session.Stack == DefaultStack.Name ? "" : $"--stack {_session.Stack} ";
        View.Print("");
        View.Print("To open redis-cli, or to get the connection settings for your application, run:");
        View.Print($"  redisinfra connect {stack}--deployment {deployment}");
        View.Print($"  redisinfra outputs {stack}--deployment {deployment} --format dotenv --show-secrets");
    }

    private void PrintJson(Outcome outcome, VerificationReport? report)
    {
        var json = RunJson.Of(_session.Stack, outcome);
        json["verification"] = report is null ? null : JsonNode.Parse(report.ToJson());
        _session.Services.Terminal.Out.WriteLine(RunJson.Text(json));
    }
}
