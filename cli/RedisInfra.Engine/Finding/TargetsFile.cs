using System.Collections.Immutable;
using System.Text.Json;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>A copy of the stack output <c>targets</c>, which <c>--targets</c> names.</summary>
/// <param name="Deployments">At least one deployment.</param>
internal sealed record TargetsFile(string Name, ImmutableArray<RunningDeployment> Deployments)
{
    /// <summary>The stack that the file describes. Null if an earlier release wrote it.</summary>
    public string? Stack => Deployments[0].Stack;

    /// <param name="input">Is read instead of a file, unless it is null.</param>
    /// <exception cref="CommandException">The file can't be read, or does not hold a <c>targets</c> output.</exception>
    public static async Task<TargetsFile> ReadAsync(string name, Stream? input, StackServices services, CancellationToken stop)
    {
        try
        {
            await using var source = input ?? File.OpenRead(services.PathOf(name));
            var text = await Task.Run(() => SmallFile.ReadText(source, SmallFile.MaxDocumentBytes), stop).WaitAsync(stop);
            if (text.Contains("\"[secret]\"", StringComparison.Ordinal))
                throw Unreadable(name, "its values are masked");
            var targets = services.Definition.Targets(text);
            return targets.IsEmpty ? throw Unreadable(name, "it holds no deployment") : new(name, targets);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException or ArgumentException)
        {
            throw Unreadable(name, e.Message);
        }
    }

    /// <exception cref="CommandException">The file describes another stack.</exception>
    public void RequireStack(string stack)
    {
        if (Stack is not null && Stack != stack)
        {
            throw CommandException.Usage(
                "conflicting-options", $"--targets {Name}: describes stack '{Stack}', but --stack is {stack}. Remove --stack, or pass that stack's targets");
        }
    }

    private static CommandException Unreadable(string file, string reason) => CommandException.Usage(
        "file-unreadable", $"--targets {file}: can't be read ({reason}); pass the output of `pulumi stack output targets --show-secrets`");
}
