using System.CommandLine;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>--leave-out</c>, with which a command accepts an incomplete result.</summary>
internal sealed class PartsOption : Option<string[]>
{
    private readonly IReadOnlyList<string> _parts;

    /// <param name="parts">The parts that the command can leave out.</param>
    /// <param name="examples">Those of them that the help names.</param>
    public PartsOption(IReadOnlyList<string> parts, string examples) : base(LeaveOut.Option)
    {
        _parts = parts;
        Description = $"Succeed without this part, such as {examples}. Repeatable. An incomplete result fails, and names its part";
        HelpName = "PART";
        CompletionSources.Add([.. parts]);
    }

    /// <exception cref="CommandException">A part is unknown.</exception>
    public List<string> Read(ParseResult parsed)
    {
        var names = (parsed.GetValue(this) ?? []).SelectMany(value => value.Split(',', StringSplitOptions.TrimEntries)).ToList();
        return names.Except(_parts, StringComparer.Ordinal).FirstOrDefault() is { } unknown
            ? throw CommandException.Usage("unknown-value", $"{Name}: {NameSuggestions.Message("part", unknown, _parts)}")
            : names;
    }
}
