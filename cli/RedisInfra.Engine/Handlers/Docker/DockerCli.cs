using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Verification;

namespace RedisInfra.Engine.Handlers.Docker;

/// <summary>Runs the Docker CLI, and turns its errors into exceptions.</summary>
internal sealed class DockerCli(Shell shell)
{
    private const string DaemonErrorPrefix = "Error response from daemon: ";

    private static readonly ImmutableArray<string> s_objects = ["container", "object", "image", "volume", "network"];

    /// <summary>The messages with which different client versions report an unreachable daemon.</summary>
    private static readonly ImmutableArray<string> s_unreachable =
        ["cannot connect to the docker daemon", "failed to connect to the docker API", "permission denied while trying to connect"];

    /// <summary>Runs a command that must succeed, and returns its trimmed output.</summary>
    /// <exception cref="OperationException">The command failed. The message is Docker's error.</exception>
    public async Task<string> RunCheckedAsync(DockerCall call)
    {
        var result = await RunAsync(call);
        return result.ExitCode == 0 ? result.Output.Trim() : throw ExceptionFor(result);
    }

    /// <summary>Returns the result of <c>docker inspect</c>, or null if there is no object of that name.</summary>
    public async Task<JsonObject?> InspectAsync(JsonObject provider, string kind, string name)
    {
        var result = await RunAsync(new(provider, [kind, "inspect", name]));
        if (result.ExitCode == 0)
            return (JsonObject?)JsonNode.Parse(result.Output)![0];
        return IsNotFoundError(result.Error) ? null : throw ExceptionFor(result);
    }

    /// <summary>Like <see cref="RunCheckedAsync"/>, but succeeds if the object does not exist.</summary>
    public async Task RemoveAsync(DockerCall call)
    {
        var result = await RunAsync(call);
        if (result.ExitCode != 0 && !IsNotFoundError(result.Error))
            throw ExceptionFor(result);
    }

    public async Task<CapturedProcess> RunAsync(DockerCall call)
    {
        string[] hostOption = (string?)call.Provider["host"] is { } host ? ["--host", host] : [];
        try
        {
            return await shell.RunAsync(new(["docker", .. hostOption, .. call.Arguments]) { Input = call.Input }, call.Running);
        }
        catch (OperationException)
        {
            throw new PreconditionFailedException($"the docker command is missing: install it ({InstallAdvice.Docker})");
        }
    }

    /// <summary>Whether the daemon reports that the object does not exist. An unreachable daemon does not count.</summary>
    public static bool IsNotFoundError(string error) =>
        s_objects.Any(what => error.Contains($"no such {what}", StringComparison.OrdinalIgnoreCase))
        || (error.Contains(DaemonErrorPrefix, StringComparison.Ordinal) && error.Contains(" not found", StringComparison.OrdinalIgnoreCase));

    private static OperationException ExceptionFor(CapturedProcess result)
    {
        var lines = result.Error.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var line = lines.LastOrDefault(each => !IsBoilerplate(each)) ?? $"docker exited with code {result.ExitCode}";
        var prefixAt = line.IndexOf(DaemonErrorPrefix, StringComparison.Ordinal);
        var message = prefixAt < 0 ? line : line[(prefixAt + DaemonErrorPrefix.Length)..];

        if (s_unreachable.Any(phrase => line.Contains(phrase, StringComparison.OrdinalIgnoreCase)))
            return new PreconditionFailedException($"{message.TrimEnd()} (start Docker, or set its address with DOCKER_HOST or platform.host)");
        if (line.Contains("no space left on device", StringComparison.OrdinalIgnoreCase))
            return new PreconditionFailedException($"{message}: free some disk space, for example with `docker system prune`");
        return new OperationException(message);
    }

    /// <summary>Whether this is one of the lines that the Docker CLI adds after the actual error.</summary>
    private static bool IsBoilerplate(string line) =>
        line == "exit status 1" || line.StartsWith("See 'docker", StringComparison.Ordinal) || line.StartsWith("Run 'docker", StringComparison.Ordinal);
}
