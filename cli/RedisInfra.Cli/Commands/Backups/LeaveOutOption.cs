using System.CommandLine;
using RedisInfra.Backups;

namespace RedisInfra.Cli.Commands;

/// <summary>The <c>--leave-out</c> of <c>restore</c>, <c>import</c> and <c>compare</c>.</summary>
internal sealed class LeaveOutOption
{
    public PartsOption Option { get; } = new([.. LeaveOut.Names], "functions, module-data or large-keys");

    /// <param name="largeKeys">The command's <c>--large-keys</c>, if it has one.</param>
    /// <exception cref="CommandException">A part is unknown, or conflicts with another option.</exception>
    public DataParts Read(ParseResult parsed, Option<bool>? largeKeys = null)
    {
        var parts = LeaveOut.Parse(Option.Read(parsed));
        if (largeKeys is not null && parts.HasFlag(DataParts.LargeKeys))
            SourceOptions.Refuse(parsed, [largeKeys], $"can't be used with {LeaveOut.OptionsFor(DataParts.LargeKeys)}. Remove one of them");
        return parts;
    }
}
