using System.Text;
using System.Text.RegularExpressions;

namespace RedisInfra.Cli;

/// <summary>Masks passwords in messages, because a URL or a connection string can be pasted into any argument that a message repeats.</summary>
internal sealed partial class PasswordMaskingWriter(TextWriter inner) : TextWriter
{
    private const string Mask = "***";

    public override Encoding Encoding => inner.Encoding;

    // A value that was taken for a path may have lost one of its slashes, or have backslashes instead.
    [GeneratedRegex(
        @"(?<=(password|pwd|accountkey|accesskey|\bsig)\s*=)[^,\r\n]+?(?=,|: |[\r\n]|\z)|(?<=[a-z]{2}:[/\\]{1,2}[^\s:/\\]*:)\S+(?=@)"
        + """|(?<=-cli\b.* (-a|--pass) +|cli_auth=)('[^']*'|"[^"]*"|\S+)""",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 5000)]
    private static partial Regex Password { get; }

    /// <summary>Returns the writer itself if no argument has a password.</summary>
    public static TextWriter For(string[] args, TextWriter writer) =>
        Array.Exists(args, Password.IsMatch) ? new PasswordMaskingWriter(writer) : writer;

    public override void Write(char value) => inner.Write(value);

    public override void Write(string? value) => inner.Write(Password.Replace(value ?? "", Mask));

    public override void WriteLine(string? value) => inner.WriteLine(Password.Replace(value ?? "", Mask));

    public override void Flush() => inner.Flush();
}
