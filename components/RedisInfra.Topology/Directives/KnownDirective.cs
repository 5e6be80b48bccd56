namespace RedisInfra.Topology;

/// <summary>A Redis 7.0 directive: whether a stack file may set it, and how a change is applied.</summary>
/// <param name="Name">The name in <c>redis.conf</c>.</param>
/// <param name="TakesRestart">Whether a change requires a restart.</param>
/// <param name="IsLive">Whether a change can be applied to a running node without affecting other nodes or clients.</param>
internal sealed record KnownDirective(string Name, bool TakesRestart, bool IsLive)
{
    /// <summary>The values allowed under <c>redis</c> in a stack file. Null if a stack file may not set the directive.</summary>
    public DirectiveForm? Form { get; init; }

    /// <summary>The current name, if this is an old name that servers still accept.</summary>
    internal string? NewName { get; init; }

    /// <summary>An example value. Null if a stack file may not set the directive.</summary>
    public DirectiveValue? Example { get; init; }

    /// <summary>The directive's description. If a stack file may not set the directive, the reason and the remedy.</summary>
    public required string Text { get; init; }

    /// <summary>
    /// Parses a line of <c>directives.txt</c>: <c>NAME start|live|set FORM EXAMPLE MEANING</c>, where <c>_</c> in the example stands for a space.
    /// A directive that a stack file may not set has <c>= [SETTING]</c>, <c>&gt; NEW-NAME</c> or <c>! REASON</c> instead of the last three fields.
    /// </summary>
    internal static KnownDirective Parse(string line)
    {
        var words = line.Split(' ', 4);
        var (name, appliesAt, form) = (words[0], words[1], words[2]);
        var rest = words.ElementAtOrDefault(3) ?? "";
        var known = new KnownDirective(name, TakesRestart: appliesAt == "start", IsLive: appliesAt == "live") { Text = rest };
        return form switch
        {
            "=" when rest.Length == 0 => known with { Text = "is managed by RedisInfra; remove it" },
            "=" => known with { Text = $"is controlled by `{rest}`; remove it here" },
            ">" => known with { Text = $"was renamed to {rest}; use the new name", NewName = rest },
            "!" => known,
            _ => known with
            {
                Form = DirectiveForm.Parse(form),
                Example = rest.Split(' ')[0].Replace('_', ' '),
                Text = rest[(rest.IndexOf(' ', StringComparison.Ordinal) + 1)..],
            },
        };
    }
}
