using System.CommandLine;
using System.Globalization;
using RedisInfra.Backups;
using RedisInfra.Cli.Rendering;
using RedisInfra.Engine.Core;

namespace RedisInfra.Cli.Commands;

/// <summary>The options and steps that <c>restore</c> and <c>import</c> share to load keys into a deployment.</summary>
internal sealed class KeyLoadOptions
{
    public Option<string> Deployment { get; } = new("--deployment") { Description = "The deployment to write to. It can have any topology", HelpName = "NAME", Required = true };

    public Option<bool> Overwrite { get; } = new("--overwrite") { Description = "Replace the deployment's keys and function libraries, after checking that the new data can be loaded" };

    public Option<bool> Convert { get; } = new("--convert") { Description = "Convert values that the deployment's server can't read, as between Redis 8 and Valkey 9" };

    public Option<bool> Yes { get; } = new("--yes", "-y") { Description = "Don't ask for confirmation before deleting data" };

    public Option<string?> Match { get; } = new("--match")
    {
        Description = "Restore only the keys that match, as in SCAN, and leave all other keys and the function libraries alone. A key that exists is kept, unless you add --overwrite",
        HelpName = "PATTERN",
    };

    /// <summary>Returns false if data would be deleted and the user declines.</summary>
    public bool Confirm(ParseResult parsed, Session session)
    {
        var effect = parsed.GetValue(Match) is { } pattern ? $"replaces the keys that match '{pattern}'" : "deletes all keys and function libraries";
        return !parsed.GetValue(Overwrite) || parsed.GetValue(Yes)
            || session.Services.Terminal.ConfirmOrProceed($"This {effect} in {parsed.GetRequiredValue(Deployment)}. Continue?");
    }

    /// <summary>Asks for confirmation if data would be deleted, then loads the keys under the stack's lock.</summary>
    /// <param name="title">The progress title, such as <c>restoring cache</c>.</param>
    /// <param name="doneMessage">The start of the final message, such as <c>restored cache</c>.</param>
    /// <param name="totalKeys">The number of keys to load, or null if it is unknown.</param>
    /// <param name="load">Loads the keys. It receives the overwrite flag, a callback for the number of keys written, the view and a cancellation token.</param>
    public async Task<int> RunAsync(
        ParseResult parsed,
        Session session,
        DeployedStack stack,
        string title,
        string doneMessage,
        long? totalKeys,
        Func<bool, Action<long>, IRunView, CancellationToken, Task<KeyTally>> load,
        CancellationToken stop)
    {
        var deployment = parsed.GetRequiredValue(Deployment);
        var overwrite = parsed.GetValue(Overwrite);
        if (!Confirm(parsed, session))
            return ExitCodes.Failed;

        await using var held = await stack.LockAsync(stack.Choose(deployment), stop);
        var view = session.CreateView(json: false);
        var ofTotal = totalKeys is { } total ? $" of {Format(total)}" : "";
        void ReportProgress(long written) => view.Progress($"{Format(written)}{ofTotal} keys");

        var began = session.Services.Time.GetTimestamp();
        var tally = await view.WhileAsync(title, () => load(overwrite, ReportProgress, view, held.Stop));
        view.Print($"{doneMessage}: {Describe(tally)}, in {DisplayText.Of(session.Services.Time.GetElapsedTime(began))}");
        return ExitCodes.Done;
    }

    private static string Describe(KeyTally tally)
    {
        var text = $"{Format(tally.Written)} keys";
        if (tally.Expired > 0)
            text += $"; {Format(tally.Expired)} more had expired";
        if (tally.Kept > 0)
            text += $"; {Format(tally.Kept)} more exist and were kept (--overwrite replaces them)";
        if (tally.Followed > 0)
            text += $"; {Format(tally.Followed)} copied again because they changed on the source";
        return text;
    }

    private static string Format(long count) => count.ToString("#,0", CultureInfo.InvariantCulture);
}
