using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>A log line, without its time and the other fields that come before the message.</summary>
/// <param name="Role">The letter that a server logs after its process ID. Null for any other line.</param>
internal sealed partial record LogEntry(DateTimeOffset At, char? Role, string Message, ContainerExit? Exit)
{
    /// <summary>The ID of the server's process that wrote the line. Empty for any other line.</summary>
    public string Process { get; init; } = "";

    public bool IsStart => Says(LogPhrases.ServerStarting);

    public bool IsOfPrimary => Role == 'M';

    public bool IsOfReplica => Role == 'S';

    /// <summary>Whether the server's main process wrote the line, and neither a child process nor a script.</summary>
    public bool IsOfServer => Role is 'M' or 'S' or 'X';

    public static LogEntry Of(LogLine line)
    {
        var fields = Fields().Match(line.Text);
        char? role = fields.Groups["role"].Value is [var letter] ? letter : null;
        return new(line.At, role, line.Exit?.ToString() ?? line.Text[fields.Length..], line.Exit)
        {
            Process = fields.Groups["process"].Value,
        };
    }

    /// <summary>Returns whether the server logged this phrase. A crash report's dump of a command does not count.</summary>
    public bool Says(LogPhrase phrase) => Role is not null && phrase.IsIn(Message);

    /// <summary>Returns whether a node script logged the line with this code.</summary>
    public bool HasCode(string code) => Role is null && Message.EndsWith($"[{code}]", StringComparison.Ordinal);

    // Valkey puts <lua> before what a script logs.
    [GeneratedRegex(
        @"^((?<process>\d+):(?<role>[A-Z]) \d\d \w{3} \d{4} [\d:.]+ . (<lua> )?|(\d\d \w{3} \d{4} [\d:.]+ )?[\w-]+: )",
        RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex Fields();
}
