using System.Runtime.CompilerServices;

namespace RedisInfra.Components.Local;

/// <summary>
/// Files for a Command's standard input: a sh script that writes them. Neither argv nor environment would keep the
/// secrets among them.
/// </summary>
internal sealed class FileBundle
{
    // Only a file that somebody may be reading has to be replaced at once; and each process costs more than what it writes.
    private const string Beginning = """
        set -eu
        put() {
          case $1 in */*) [ -d "${1%/*}" ] || mkdir -p "${1%/*}" ;; esac
          written=$1
          [ ! -e "$1" ] || written=$1.new
          printf '%s\n' "$3" >"$written"
          [ "$2" = 600 ] || chmod "$2" "$written"
          [ "$written" = "$1" ] || mv -f "$written" "$1"
        }

        """;

    private readonly List<(string Path, string Text, string Mode)> _files = [];

    /// <summary>Adds a file; its text ends in a newline.</summary>
    public FileBundle Add(string path, string text, string mode = "600")
    {
        _files.Add((path, text, mode));
        return this;
    }

    /// <summary>Ends the script with a command; <c>$1</c> is the verb it was unpacked with.</summary>
    public string EndWith(string command) => Script($"{command} </dev/null\n");

    public override string ToString() => Script("");

    // In a borrowed buffer: these texts are most of what a deployment registers.
    private string Script(string end)
    {
        var script = new DefaultInterpolatedStringHandler(0, 0);
        script.AppendLiteral(Beginning);
        foreach (var (path, text, mode) in _files)
        {
            script.AppendLiteral($"put {ShellWord.Of(path)} {mode} '");
            script.AppendFormatted(ShellWord.WithinQuotes(text).AsSpan(..^(text.EndsWith('\n') ? 1 : 0)));
            script.AppendLiteral("'\n");
        }

        script.AppendLiteral(end);
        return script.ToStringAndClear();
    }
}
