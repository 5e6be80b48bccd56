using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Parses a pasted <c>redis-cli</c> command as the source in <c>--from</c>. No error quotes the text.</summary>
/// <param name="directory">What the line's paths are relative to.</param>
internal sealed partial class RedisCliLine(string directory)
{
    private const string AppliedOptions = "-h, -p, -s, -u, -n, -a, --user, --tls, --cacert, --cert and --key";

    /// <summary>The switches that do not change which server is reached.</summary>
    private static readonly string[] s_ignored =
        ["-c", "-e", "-2", "-3", "-4", "-6", "--raw", "--no-raw", "--csv", "--json", "--scan", "--askpass", "--no-auth-warning"];

    private ImportSource _source = ImportUrl.ParseUrl("redis://");
    private string? _serverName;
    private string? _socket;

    // A prompt, the password's variable and the program's directory may come first.
    [GeneratedRegex(
        """^([$#>%] +)?(sudo +)?((REDIS|VALKEY)CLI_AUTH=(?<password>'[^']*'|"[^"]*"|\S+) +)?([^\s@]*[^/][/\\])?(redis|valkey)-cli(\.exe)?(\s|\z)""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex Start { get; }

    // A backslash escapes nothing, because paths on Windows have them.
    [GeneratedRegex("""('(?<part>[^']*)'|"(?<part>[^"]*)"|(?<part>\S))+""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Word { get; }

    /// <summary>Returns null for any other text. A Redis command at the end of the line is ignored.</summary>
    /// <exception cref="CommandException">The line has an option that cannot be applied.</exception>
    public ImportSource? Parse(string text)
    {
        if (Start.Match(text) is not { Success: true } start)
            return null;
        _source = _source with { Password = WordsOf(start.Groups["password"].Value).FirstOrDefault() };
        var words = new Queue<string>(WordsOf(text[start.Length..]));
        while (words.TryDequeue(out var option) && option.StartsWith('-'))
            Apply(option, words);

        if (_serverName is not null && !_serverName.Equals(_source.Address.Host, StringComparison.OrdinalIgnoreCase))
            throw ImportUrl.Invalid("`--sni` cannot be applied. Remove it, and connect to the name that the certificate has");
        return _socket is null ? _source : _source with { Address = ImportUrl.SocketAt(_socket, directory), Tls = false };
    }

    private static IEnumerable<string> WordsOf(string text) =>
        from word in Word.Matches(text)
        let continuesLine = word.Value is "\\" or "`" or "^"
        where !continuesLine
        select string.Concat(word.Groups["part"].Captures.Select(part => part.Value));

    private static string ParseHost(string text) =>
        ImportUrl.IsHost(text) ? text : throw ImportUrl.Invalid("`-h` must be a host's name or address. Give the port with `-p`");

    private static int ParsePort(string text) => ushort.TryParse(text, CultureInfo.InvariantCulture, out var port) && port > 0
        ? port
        : throw ImportUrl.Invalid("`-p` must be a port from 1 to 65535");

    private void Apply(string option, Queue<string> rest)
    {
        string Value() => rest.TryDequeue(out var value) ? value : throw ImportUrl.Invalid($"`{option}` needs a value");
        string Content() => InputText.ReadFile(option, Path.GetFullPath(UserPath.ExpandHome(Value()), directory));

        switch (option)
        {
            case "--sni":
                _serverName = Value();
                return;
            case "-s":
                _socket = Value();
                return;
            case "-t":
                Value();
                return;
        }

        _source = option switch
        {
            "-h" => _source with { Address = _source.Address with { Host = ParseHost(Value()) } },
            "-p" => _source with { Address = _source.Address with { Port = ParsePort(Value()) } },
            "-u" => WithUrl(ImportUrl.ParseUrl(Value())),
            "-n" => _source with { Database = ImportUrl.ParseDatabase(Value()) },
            "-a" or "--pass" => _source with { Password = Value() },
            "--user" => _source with { User = Value() },
            "--tls" => _source with { Tls = true },
            "--cacert" => _source with { Authority = Content() },
            "--cert" => _source with { Certificate = Content() },
            "--key" => _source with { Key = Content() },
            "--insecure" => throw ImportUrl.Invalid("`--insecure` cannot be applied. Pass the source's CA certificate with --authority"),
            _ when s_ignored.Contains(option, StringComparer.Ordinal) => _source,
            _ => throw ImportUrl.Invalid($"has an option of redis-cli that cannot be applied. Keep only {AppliedOptions}"),
        };
    }

    private ImportSource WithUrl(ImportSource url) => _source with
    {
        Address = url.Address,
        Tls = url.Tls || _source.Tls,
        User = url.User ?? _source.User,
        Password = url.Password ?? _source.Password,
        Database = url.Database ?? _source.Database,
    };
}
