using System.CommandLine;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>--leave-out</c>, with which <c>restore</c>, <c>import</c> and <c>compare</c> accept an incomplete result.</summary>
internal sealed class LeaveOutOption
{
    public LeaveOutOption() => Option.CompletionSources.Add([.. LeaveOut.Names]);

    public Option<string[]> Option { get; } = new(LeaveOut.Option)
    {
        Description = "Succeed without this part, such as functions, module-data or large-keys. Repeatable. An incomplete result fails, and names its part",
        HelpName = "PART",
    };

    /// <param name="largeKeys">The command's <c>--large-keys</c>, if it has one.</param>
    /// <exception cref="CommandException">A part is unknown, or conflicts with another option.</exception>
    public DataParts Read(ParseResult parsed, Option<bool>? largeKeys = null)
    {
        var names = (parsed.GetValue(Option) ?? []).SelectMany(value => value.Split(',', StringSplitOptions.TrimEntries)).ToList();
        if (names.Except(LeaveOut.Names, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
            throw CommandException.Usage("unknown-value", $"{Option.Name}: {NameSuggestions.Message("part", unknown, LeaveOut.Names)}");
        var parts = LeaveOut.Parse(names);
        if (largeKeys is not null && parts.HasFlag(DataParts.LargeKeys))
            SourceOptions.Refuse(parsed, [largeKeys], $"can't be used with {LeaveOut.OptionsFor(DataParts.LargeKeys)}. Remove one of them");
        return parts;
    }
}
