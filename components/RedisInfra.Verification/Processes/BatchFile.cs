using System.ComponentModel;

namespace RedisInfra.Verification;

/// <summary>Builds the command line for a Windows batch file, such as <c>az.cmd</c>. cmd.exe reads its arguments, so the usual quoting would let <c>|</c> and <c>&amp;</c> act as operators.</summary>
internal static class BatchFile
{
    public static bool Is(string program) => Path.GetExtension(program).ToUpperInvariant() is ".CMD" or ".BAT";

    /// <summary>Returns the arguments of cmd.exe.</summary>
    /// <exception cref="Win32Exception">A word contains a character that cmd.exe cannot be made to pass on.</exception>
    public static string CommandLineOf(string program, IEnumerable<string> arguments) =>
        $"/d /v:off /s /c \"{string.Join(' ', arguments.Prepend(program).Select(Quote))}\"";

    internal static string Quote(string word) => word.AsSpan().ContainsAny('%', '\r', '\n')
        ? throw new Win32Exception("an argument of a batch file cannot contain a percent sign or a line break")
        : WindowsArgument.Quote(word);
}
