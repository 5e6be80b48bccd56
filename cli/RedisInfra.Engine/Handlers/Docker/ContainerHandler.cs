using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Verification;

namespace RedisInfra.Engine.Handlers.Docker;

/// <summary>Handles <c>docker.Container</c>. Its limits and its restart policy are updated in place, and any other change replaces it.</summary>
internal sealed class ContainerHandler(DockerCli docker, Shell shell) : DockerHandler(docker)
{
    private static readonly ImmutableArray<string> s_inPlace =
        ["restart", "memory", "memorySwap", "destroyGraceSeconds", "removeVolumes", "mustRun", "attach", "logs"];

    protected override string ObjectType => "container";

    protected override ImmutableArray<string> Supported => [.. s_inPlace, .. ContainerArguments.Supported, "name", "image", "uploads"];

    public override OperationKind KindOf(ImmutableArray<string> changed) =>
        changed.Except(s_inPlace, StringComparer.Ordinal).Any() ? OperationKind.Replace : OperationKind.Update;

    public override async Task CheckAsync(ResourceState planned)
    {
        // Check the ports only if the container does not exist yet, because an existing container may be using them itself.
        var existing = await FindOwnAsync(planned.Provider, planned.Inputs);
        if (existing is null)
            PublishedPortCheck.RequireFree(planned);
    }

    /// <summary>Creates and starts the container. If it exists already and can be repaired, it is kept instead.</summary>
    public override async Task<OperationResult> CreateAsync(OperationContext context)
    {
        var existing = await FindOwnAsync(context.Resource.Provider, context.Resource.Inputs);
        if (existing is not null)
        {
            if (await TryRepairAsync(context, existing))
                return await ResultOfStartAsync(context, context.Resource.Id!);
            await DeleteAsync(context); // stop it gracefully: it may be serving clients if the state was lost or restored
        }

        if (HoldsNetwork(context.Resource.Inputs))
            await RemoveSharersAsync(context, (string)context.Resource.Inputs["name"]!);
        var id = await Docker.RunCheckedAsync(Call(context, [.. ContainerArguments.Of(context.Resource.Inputs)]));
        try
        {
            await SetUpAndStartAsync(context, id);
            return await ResultOfStartAsync(context, id);
        }
        catch (OperationException)
        {
            await Docker.RunAsync(Call(context, "rm", "--force", "--volumes", id));
            throw;
        }
    }

    public override async Task<OperationResult> UpdateAsync(OperationContext context)
    {
        var resource = context.Resource;
        var existing = await FindOwnAsync(resource.Provider, resource.Inputs);
        if (ContainerDrift.CompareLifecycle(resource, existing).HasDrifted)
            return await CreateAsync(context);

        await ApplyLimitsAsync(context, (string)resource.Inputs["name"]!);
        var outputs = (JsonObject)resource.Inputs.DeepClone();
        outputs["exitCode"] = resource.Outputs["exitCode"]?.DeepClone();
        outputs["containerLogs"] = resource.Outputs["containerLogs"]?.DeepClone();
        return new(resource.Id!, outputs);
    }

    public override async Task DeleteAsync(OperationContext context)
    {
        var inputs = context.Resource.Inputs;
        var name = (string)inputs["name"]!;
        if (HoldsNetwork(inputs))
            await RemoveSharersAsync(context, name);
        var graceSeconds = (long?)inputs["destroyGraceSeconds"] ?? 0;
        if (graceSeconds > 0 && !RunsToCompletion(inputs))
            await Docker.RemoveAsync(Call(context, "stop", string.Create(CultureInfo.InvariantCulture, $"--time={graceSeconds}"), name));
        await Docker.RemoveAsync(Call(context, "rm", "--force", "--volumes", name));
    }

    public override async Task<ProbeResult> ProbeAsync(ResourceState resource)
    {
        var existing = await FindOwnAsync(resource.Provider, resource.Inputs);
        var result = ContainerDrift.CompareLifecycle(resource, existing);
        if (!result.HasDrifted)
            result = ContainerDrift.CompareLimits(resource.Inputs, existing!);
        if (result.HasDrifted)
            return ProbeResult.Drifted($"container {resource.Inputs["name"]} {result.Difference}");
        return await RunProbeCommandAsync(resource);
    }

    protected override JsonObject? LabelsOf(JsonObject found) => found["Config"]?["Labels"] as JsonObject;

    /// <summary>Runs the command in the container's variable <see cref="EngineHints.Probe"/> on this machine. If it fails, the container must be created again.</summary>
    private async Task<ProbeResult> RunProbeCommandAsync(ResourceState resource)
    {
        const string Prefix = $"{EngineHints.Probe}=";
        var variables = (resource.Inputs["envs"] as JsonArray ?? []).Select(variable => (string?)variable ?? "");
        if (variables.FirstOrDefault(variable => variable.StartsWith(Prefix, StringComparison.Ordinal)) is not { } assignment)
            return ProbeResult.Unchanged;
        var result = await shell.RunAsync(ProcessRequest.Shell(assignment[Prefix.Length..]));
        return result.ExitCode == 0 ? ProbeResult.Unchanged : ProbeResult.Drifted(result.Error.Trim());
    }

    /// <summary>Unpauses the existing container, restores its limits and starts it.</summary>
    /// <returns>
    /// False if it must be created again: it is not the container in the state, its probe command fails, or it cannot start,
    /// as when its network is gone or its port is taken.
    /// </returns>
    private async Task<bool> TryRepairAsync(OperationContext context, JsonObject existing)
    {
        var resource = context.Resource;
        if (!ContainerDrift.IsContainerInState(resource, existing))
            return false;
        var probe = await RunProbeCommandAsync(resource);
        if (probe.HasDrifted)
            return false;

        var id = resource.Id!;
        if ((bool)existing["State"]!["Paused"]!)
            await Docker.RunCheckedAsync(Call(context, "unpause", id));
        if (ContainerDrift.CompareLimits(resource.Inputs, existing).HasDrifted)
            await ApplyLimitsAsync(context, id);
        var start = await Docker.RunAsync(Call(context, "start", id));
        return start.ExitCode == 0;
    }

    private async Task ApplyLimitsAsync(OperationContext context, string container) =>
        await Docker.RunCheckedAsync(Call(context, ["update", .. ContainerArguments.Limits(context.Resource.Inputs), container]));

    private async Task SetUpAndStartAsync(OperationContext context, string id)
    {
        var inputs = context.Resource.Inputs;
        foreach (var connect in ContainerArguments.FurtherNetworks(inputs, id))
            await Docker.RunCheckedAsync(Call(context, connect));
        if (inputs["uploads"] is JsonArray { Count: > 0 } uploads)
            await Docker.RunCheckedAsync(Call(context, "cp", "-", $"{id}:/") with { Input = UploadArchive.Of(uploads) });
        await Docker.RunCheckedAsync(Call(context, "start", id));
    }

    /// <summary>Returns the outputs of a container that was just started.</summary>
    /// <exception cref="OperationException">The container has exited with an error.</exception>
    private async Task<OperationResult> ResultOfStartAsync(OperationContext context, string id)
    {
        var inputs = context.Resource.Inputs;
        var exitCode = RunsToCompletion(inputs) ? await WaitForExitAsync(context, id) : await ReadExitCodeAsync(context, id);
        if (exitCode > 0)
            throw new OperationException($"container {inputs["name"]} exited with code {exitCode}: {await LogTailAsync(context, id)}");

        var outputs = (JsonObject)inputs.DeepClone();
        outputs["exitCode"] = exitCode;
        if ((bool?)inputs["logs"] ?? false)
        {
            var logs = await Docker.RunAsync(Call(context, "logs", id));
            outputs["containerLogs"] = logs.Output;
        }

        return new(id, outputs);
    }

    private async Task<long> WaitForExitAsync(OperationContext context, string id) =>
        long.Parse(await Docker.RunCheckedAsync(Call(context, "wait", id)), CultureInfo.InvariantCulture);

    /// <summary>Returns the container's exit code, or null if it is running.</summary>
    private async Task<long?> ReadExitCodeAsync(OperationContext context, string id)
    {
        var container = await Docker.InspectAsync(context.Resource.Provider, ObjectType, id);
        var state = container?["State"];
        var isRunning = (bool?)state?["Running"] ?? true;
        return isRunning ? null : (long)state!["ExitCode"]!;
    }

    private async Task<string> LogTailAsync(OperationContext context, string id)
    {
        var logs = await Docker.RunAsync(Call(context, "logs", "--tail", "5", id));
        return (logs.Error + logs.Output).Trim().ReplaceLineEndings(" ");
    }

    private static bool HoldsNetwork(JsonObject inputs) => Labels(inputs).Contains(("redisinfra.role", EngineHints.NetworkHolderRole));

    /// <summary>Whether the provider waits for the container to exit.</summary>
    private static bool RunsToCompletion(JsonObject inputs) => (bool?)inputs["attach"] ?? false;

    private static DockerCall Call(OperationContext context, params ImmutableArray<string> words) =>
        new(context.Resource.Provider, words, context.Running);
}
