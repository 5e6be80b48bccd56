using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Reads the status of a stack's deployments. Adds stopped pods, the gateway, a loss of keys and an unfinished update to their problems.</summary>
/// <param name="status">Queries the nodes.</param>
internal sealed class StatusReader(Func<RunningDeployment, Task<DeploymentStatus>> status, VerificationRun verification)
{
    /// <param name="recorded">The last key counts, by deployment.</param>
    public async Task<DeploymentStatus[]> ReadAsync(DeployedStack stack, IReadOnlyDictionary<string, KeyCensus> recorded)
    {
        var reachable = stack.Deployments.Where(d => !stack.Unreachable.ContainsKey(d.Name));
        var statuses = await Task.WhenAll(reachable.Select(d => ReadAsync(stack, d, recorded.GetValueOrDefault(d.Name))));

        // The embedded engine's state holds its own failures, and an update that stops after its canary is not a problem.
        var unfinished = stack.Source == StackSource.Embedded ? [] : await stack.FindUnfinishedAsync();
        return [.. statuses.Select(d => unfinished.Contains(d.Name) ? WithUnfinishedUpdate(d, stack) : d), .. StatusesOfUnreachable(stack)];
    }

    private static DeploymentStatus WithUnfinishedUpdate(DeploymentStatus status, DeployedStack stack) => status with
    {
        CodedProblems = status.CodedProblems.Add(new(
            $"an update has not finished, so the nodes may have different settings. Unless it is still running, run `{stack.UpCommand}` for the whole stack",
            Code: "update-unfinished")),
    };

    private static IEnumerable<DeploymentStatus> StatusesOfUnreachable(DeployedStack stack) => stack.Unreachable.Select(each => new DeploymentStatus
    {
        Name = each.Key,
        Topology = stack.Deployments.FirstOrDefault(d => d.Name == each.Key)?.Topology ?? "",
        CodedProblems = [StatusProblem.OfMessage(each.Value.Message, each.Value.Code)],
    });

    private async Task<DeploymentStatus> ReadAsync(DeployedStack stack, RunningDeployment deployment, KeyCensus? recorded)
    {
        var time = stack.Context.Time;
        if (!PlatformSupport.IsSupported(DayTwoOperation.Status, deployment, out var refusal))
        {
            var unsupported = StatusProblem.OfMessage(refusal, code: "unsupported-on-platform");
            return new() { Name = deployment.Name, Topology = deployment.Topology, CodedProblems = [unsupported] };
        }

        var reading = status(await verification.SignInAsync(deployment, CancellationToken.None));
        var gateway = GatewayReport.ReadAsync(deployment, CancellationToken.None);
        var loss = recorded is null ? null : await verification.FindLossAsync(deployment, recorded, CancellationToken.None);
        var current = (await reading).With(await gateway);
        var silent = current.Nodes.Where(node => node.Role is null).Select(node => node.Name).ToList();
        var isSilent = silent.Count > 0 && silent.Count == current.Nodes.Length;
        if (isSilent && await LostDeployment.FindAsync(stack, deployment) is { } gone)
            return current with { CodedProblems = [gone] };
        var stopped = silent.Count > 0 ? await NodeMaintenance.Of(deployment, time).FindStoppedAsync(silent) : [];
        StatusProblem[] lost = loss is null ? [] : [StatusProblem.OfMessage(loss.Detail, code: "keys-lost")];
        var answering = deployment.DataNodes.ExceptBy(silent, node => node.Name, StringComparer.Ordinal);
        var warnings = current.Warnings.AddRange(await PreviousPasswords.ReadAsync(deployment, answering, time));
        return current with
        {
            CodedProblems = [.. stopped, .. current.CodedProblems, .. lost],
            Warnings = deployment.HasBothPorts ? warnings.Add(await DescribePlainTextAsync(deployment, time)) : warnings,
        };
    }

    private static async Task<string> DescribePlainTextAsync(RunningDeployment deployment, TimeProvider time)
    {
        var connected = await ConnectedApplications.ReadAsync(deployment, time);
        var clients = AccessChangeText.DescribeConnections(connected, clients => !clients.UsesTls);
        var (plain, tls) = deployment.DataNodes.First().BothPorts!;
        return FormattableString.Invariant($"port {plain} accepts plain text, beside TLS on port {tls}. In plain text and {clients} [plain-text-open]");
    }
}
