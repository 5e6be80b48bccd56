using System.CommandLine;
using RedisInfra.Backups;

namespace RedisInfra.Cli.Commands;

/// <summary>The options that <c>restore</c> and <c>import</c> share to load keys into a deployment.</summary>
internal sealed class KeyLoadOptions
{
    public Option<string> Deployment { get; } = new("--deployment") { Description = "The deployment to write to. It can have any topology", HelpName = "NAME", Required = true };

    public Option<bool> Overwrite { get; } = new("--overwrite") { Description = "Replace the deployment's keys and function libraries, after checking that the new data can be loaded" };

    public Option<bool> Convert { get; } = new("--convert") { Description = "Convert values that the deployment's server can't read, as between Redis 8 and Valkey 9" };

    public LeaveOutOption LeaveOut { get; } = new();

    public Option<bool> Yes { get; } = new("--yes", "-y") { Description = "Don't ask for confirmation before deleting data" };

    public Option<string?> Match { get; } = new("--match")
    {
        Description = "Restore only the keys that match, as in SCAN, and leave all other keys and the function libraries alone. A key that exists is kept, unless you add --overwrite",
        HelpName = "PATTERN",
    };

    /// <summary>Returns false if data would be deleted and the user declines.</summary>
    public bool Confirm(ParseResult parsed, Session session)
    {
        var libraries = LeaveOut.Read(parsed).HasFlag(DataParts.Functions) ? "" : " and function libraries";
        var effect = parsed.GetValue(Match) is { } pattern ? $"replaces the keys that match '{pattern}'" : $"deletes all keys{libraries}";
        return !parsed.GetValue(Overwrite) || parsed.GetValue(Yes)
            || session.Services.Terminal.ConfirmOrProceed($"This {effect} in {parsed.GetRequiredValue(Deployment)}. Continue?");
    }
}
