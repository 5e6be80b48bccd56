using RedisInfra.Engine.State;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Commands;

/// <summary>Chooses the stack of a command without <c>--stack</c>. Pulumi's selected stack plays no part, because the project's files do not show it.</summary>
internal static class DefaultStack
{
    public const string Name = "local";

    // An unreachable backend must not hang the command.
    private static readonly TimeSpan s_pulumiTimeout = TimeSpan.FromSeconds(15);

    /// <summary>Returns the project's only stack, or <see cref="Name"/> if it has none or several.</summary>
    public static string Of(ProjectFile project, Services services)
    {
        var stacks = StackFile.NamesIn(project).Union(StatePaths.StacksIn(project.StateDirectory), StringComparer.Ordinal).ToList();
        if (stacks is [Name] or { Count: > 1 })
            return Name;

        // A Pulumi stack without settings may have no file.
        var ofPulumi = ListPulumiStacksAsync(project, services).GetAwaiter().GetResult();
        return stacks.Union(ofPulumi, StringComparer.Ordinal).ToList() is [var only] ? only : Name;
    }

    private static async Task<IEnumerable<string>> ListPulumiStacksAsync(ProjectFile project, Services services)
    {
        if (PulumiClient.Find(services.Environment("PATH"), project.Directory) is not { } pulumi)
            return [];
        using var timeout = new CancellationTokenSource(s_pulumiTimeout, services.Time);
        try
        {
            return (await pulumi.DeployedStacksAsync(timeout.Token)).Select(stack => stack.Name);
        }
        catch (Exception e) when (e is CommandException or OperationCanceledException)
        {
            return []; // a command that needs Pulumi reports the error
        }
    }
}
