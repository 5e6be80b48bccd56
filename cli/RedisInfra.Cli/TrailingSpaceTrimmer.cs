using System.Text;

namespace RedisInfra.Cli;

/// <summary>Drops the spaces at the end of each line, which Spectre adds to pad tables. Spaces are held back until more text follows them.</summary>
internal sealed class TrailingSpaceTrimmer(TextWriter output) : TextWriter
{
    private int _pendingSpaces;

    public override Encoding Encoding => output.Encoding;

    public override void Write(char value) => Write(new string(value, 1));

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void Write(string? value)
    {
        var text = new StringBuilder();
        foreach (var character in value ?? "")
        {
            if (character == ' ')
            {
                _pendingSpaces++;
                continue;
            }

            if (character is not ('\r' or '\n'))
                text.Append(' ', _pendingSpaces);
            text.Append(character);
            _pendingSpaces = 0;
        }

        output.Write(text.ToString());
    }

    public override void Flush() => output.Flush();
}
