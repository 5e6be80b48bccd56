using Spectre.Console;

namespace RedisInfra.Cli;

/// <summary>A command's input and output streams.</summary>
/// <param name="Interactive">Whether both input and output are a terminal.</param>
/// <param name="Colour">Whether to use colours; terminals without them may still show progress in place.</param>
internal sealed record Terminal(TextWriter Out, TextWriter Error, Func<string?> ReadLine, bool Interactive, bool Colour)
{
    /// <summary>The width of piped output, which is enough for every table.</summary>
    private const int PipedWidth = 200;

    /// <summary>Prompts for a secret without echoing it. If standard input is redirected, reads all of it instead.</summary>
    public Func<string, string> ReadSecret { get; init; } = _ => "";

    /// <summary>Whether the CLI runs in GitHub Actions, where errors become annotations and steps become collapsible groups.</summary>
    public bool OnGitHub { get; init; }

    /// <summary>Prints each line of the message as an error.</summary>
    public void Fail(string message)
    {
        foreach (var line in message.Split(Environment.NewLine))
            Error.WriteLine(OnGitHub ? $"::error::{line.Replace("%", "%25", StringComparison.Ordinal)}" : $"error: {line}");
    }

    /// <summary>Asks for confirmation, and prints an error if the user declines. Returns true without a terminal.</summary>
    public bool ConfirmOrProceed(string question)
    {
        if (!Interactive || AskYesNo(question))
            return true;
        Fail("not confirmed: nothing was changed [not-confirmed]");
        return false;
    }

    /// <summary>Asks a yes-or-no question. Returns false without a terminal.</summary>
    public bool AskYesNo(string question)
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
                ? InputText.ReadPiped(Console.OpenStandardInput())
                : AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(Console.Error) }).Prompt(new TextPrompt<string>(question).Secret(mask: null)),
        };
    }

    /// <summary>Creates a Spectre console on this output. It writes plain text if the output is piped.</summary>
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
