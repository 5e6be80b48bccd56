using Spectre.Console;

namespace RedisInfra.Cli;

/// <summary>Where a command writes to and reads from.</summary>
/// <param name="Interactive">Whether a person is there: input and output are a terminal.</param>
/// <param name="Colour">Whether to use colours; terminals without them may still show progress in place.</param>
internal sealed record Terminal(TextWriter Out, TextWriter Error, Func<string?> ReadLine, bool Interactive, bool Colour)
{
    /// <summary>Wide enough for every table, where nothing says how wide the reader's screen is.</summary>
    private const int PipedWidth = 200;

    /// <summary>Asks for a text that isn't shown, or reads all of the input where nobody is there to answer.</summary>
    public Func<string, string> ReadSecret { get; init; } = _ => "";

    /// <summary>Whether a job of GitHub Actions shows it: there errors become annotations, and long work is folded.</summary>
    public bool OnGitHub { get; init; }

    /// <summary>Tells what went wrong, an error a line.</summary>
    public void Fail(string message)
    {
        foreach (var line in message.Split(Environment.NewLine))
            Error.WriteLine(OnGitHub ? $"::error::{line.Replace("%", "%25", StringComparison.Ordinal)}" : $"error: {line}");
    }

    /// <summary>Asks, where a person is there to answer, who is told what a no comes to; else goes on.</summary>
    public bool Agrees(string question)
    {
        if (!Interactive || Wants(question))
            return true;
        Fail("not confirmed: nothing was changed [not-confirmed]");
        return false;
    }

    /// <summary>Asks, where a person is there to answer; else the answer is no.</summary>
    public bool Wants(string question)
    {
        if (!Interactive)
            return false;
        Out.Write($"{question} [y/N] ");
        return ReadLine()?.Trim() is "y" or "Y" or "yes";
    }

    public static Terminal Of(Func<string, string?> environment)
    {
        var interactive = !Console.IsInputRedirected && !Console.IsOutputRedirected
            && !string.Equals(environment("TERM"), "dumb", StringComparison.Ordinal);
        return new(Console.Out, Console.Error, Console.ReadLine, interactive, string.IsNullOrEmpty(environment("NO_COLOR")))
        {
            OnGitHub = environment("GITHUB_ACTIONS") is "true",
            ReadSecret = question => Console.IsInputRedirected
                ? Console.In.ReadToEnd().TrimEnd('\r', '\n')
                : AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(Console.Error) }).Prompt(new TextPrompt<string>(question).Secret(mask: null)),
        };
    }

    /// <summary>Spectre on this output: plain text where it is piped.</summary>
    public IAnsiConsole Ansi()
    {
        var console = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Out = new AnsiConsoleOutput(Interactive ? Out : new TrailingSpaceTrimmer(Out)),
            Ansi = Interactive ? AnsiSupport.Yes : AnsiSupport.No,
            ColorSystem = Interactive && Colour ? ColorSystemSupport.Detect : ColorSystemSupport.NoColors,
            Interactive = Interactive ? InteractionSupport.Yes : InteractionSupport.No,
        });
        if (!Interactive)
            console.Profile.Width = PipedWidth;
        return console;
    }
}
