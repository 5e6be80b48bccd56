using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Reads and updates a project's stacks through the Pulumi CLI. Secrets come back through a pipe, and are never passed as arguments.</summary>
/// <param name="program">The path of the Pulumi CLI.</param>
/// <param name="directory">The project's directory.</param>
internal sealed class PulumiClient(string program, string directory)
{
    private static readonly ImmutableDictionary<string, string> s_queryEnvironment =
        ImmutableDictionary<string, string>.Empty.Add("PULUMI_SKIP_UPDATE_CHECK", "true");

    private readonly PulumiProcess _process = new(program, directory);

    /// <summary>Returns a client for the Pulumi CLI on the search path, or null if it is not installed.</summary>
    public static PulumiClient? Find(string? searchPath, string directory) => ProgramPath.Find("pulumi", searchPath) is { } found ? new(found, directory) : null;

    /// <summary>Returns the stack's outputs. They are empty before its first successful update and after a destroy.</summary>
    /// <exception cref="CommandException">See <see cref="PulumiErrors"/>.</exception>
    public Task<JsonObject> OutputsAsync(string stack, bool showSecrets, CancellationToken stop) =>
        QueryAsync<JsonObject>(stack, ["stack", "output", "--stack", stack, .. showSecrets ? ["--show-secrets"] : Array.Empty<string>()], stop);

    /// <summary>Returns the stack's last operations, the latest first. Needs no passphrase.</summary>
    /// <exception cref="CommandException">See <see cref="PulumiErrors"/>.</exception>
    public async Task<ImmutableArray<PulumiHistoryEntry>> HistoryAsync(string stack, CancellationToken stop) =>
    [
        .. from entry in await QueryAsync<JsonArray>(stack, ["stack", "history", "--stack", stack, "--page-size", "10"], stop)
           let steps = entry["resourceChanges"] as JsonObject ?? []
           select new PulumiHistoryEntry((string?)entry["kind"] ?? "", (string?)entry["result"] ?? "")
           {
               ChangedResources = steps.Any(step => step.Key is not ("same" or "read") && (int?)step.Value > 0),
           },
    ];

    /// <summary>Returns the stack's configuration by full key. Pulumi decrypts it, so every secrets provider and ESC work.</summary>
    /// <exception cref="CommandException">See <see cref="PulumiErrors"/>.</exception>
    public async Task<ImmutableArray<(string Key, JsonNode? Value, bool IsSecret)>> ConfigAsync(string stack, CancellationToken stop) =>
    [
        .. from entry in await QueryAsync<JsonObject>(stack, ["config", "--stack", stack, "--show-secrets"], stop)
           let value = entry.Value?["objectValue"] ?? entry.Value?["value"]
           let isSecret = (bool?)entry.Value?["secret"] ?? false
           select (entry.Key, value?.DeepClone(), isSecret),
    ];

    /// <summary>Returns the project's stacks that have resources, with the time of their last update. Needs no passphrase.</summary>
    /// <exception cref="CommandException">See <see cref="PulumiErrors"/>.</exception>
    public async Task<ImmutableArray<(string Name, DateTimeOffset? Updated)>> DeployedStacksAsync(CancellationToken stop) =>
    [
        .. from stack in await QueryAsync<JsonArray>(stack: null, ["stack", "ls"], stop)
           where (int?)stack["resourceCount"] > 0
           select ((string)stack["name"]!, TimeOf(stack["lastUpdate"])),
    ];

    /// <summary>Runs <c>preview</c>, <c>up</c> or <c>destroy</c>. When asked to stop, it waits until Pulumi has saved its state.</summary>
    public async Task<PulumiResult> RunAsync(PulumiRequest request, CancellationToken stop)
    {
        var scratch = Directory.CreateTempSubdirectory("redisinfra-pulumi-").FullName;
        try
        {
            var events = Path.Combine(scratch, "events.json");
            List<string> arguments = [.. request.Arguments, "--stack", request.Stack, "--event-log", events];
            if (request.StackFile is { } text)
            {
                var config = Path.Combine(scratch, $"Pulumi.{request.Stack}.yaml");
                await File.WriteAllTextAsync(config, text, stop);
                arguments.AddRange(["--config-file", config]);
            }

            // Pulumi's Automation API enables --event-log in the same way.
            var environment = request.Environment.Add("PULUMI_DEBUG_COMMANDS", "true").Add(StackLock.HolderVariable, StackLock.ThisProcess);
            var (code, error) = await _process.RunAsync(arguments, environment, request.Output, isReadOnly: false, stop);
            return PulumiEventLog.Read(File.Exists(events) ? File.ReadLines(events) : []) with { Succeeded = code == 0, Error = error };
        }
        finally
        {
            Directory.Delete(scratch, recursive: true);
        }
    }

    private static DateTimeOffset? TimeOf(JsonNode? node) => node is JsonValue text && text.TryGetValue<DateTimeOffset>(out var time) ? time : null;

    private async Task<T> QueryAsync<T>(string? stack, string[] arguments, CancellationToken stop)
        where T : JsonNode
    {
        await using var output = new StringWriter();
        var (code, error) = await _process.RunAsync([.. arguments, "--json"], s_queryEnvironment, output, isReadOnly: true, stop);
        stop.ThrowIfCancellationRequested();
        var command = $"pulumi {string.Join(' ', arguments)}";
        if (code != 0)
            throw PulumiErrors.Of(command, stack, error);
        try
        {
            return JsonNode.Parse(output.ToString()) as T ?? throw new JsonException();
        }
        catch (JsonException)
        {
            // Neither the text nor the parser's message is shown, because both may hold secrets.
            throw CommandException.Failed(
                PulumiErrors.Other,
                $"`{command} --json` did not print the expected JSON. Check that {program} is the Pulumi CLI");
        }
    }
}
