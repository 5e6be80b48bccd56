using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using RedisInfra.Backups;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.DayTwo;

/// <summary>
/// Parses the source in <c>--from</c>: a URL, an address, a Unix socket, a connection string or a <c>redis-cli</c> line.
/// Every part that says which data to read, or how to log in, is applied or refused.
/// No error quotes the text, because any part of it may be a password.
/// </summary>
internal static partial class ImportUrl
{
    private const int DefaultPort = 6379;
    private const int DefaultTlsPort = 6380;
    private const int DefaultSentinelPort = 26379;

    /// <summary>The limit of macOS. Linux allows four more.</summary>
    private const int MaxSocketPathBytes = 103;

    private const string Form = "redis://[USER@]HOST[:PORT][/DATABASE] (rediss:// for TLS), HOST:PORT, unix:///PATH, a connection string or a redis-cli line";

    // A Windows drive has only one letter.
    [GeneratedRegex("^[A-Za-z][A-Za-z0-9+.-]+://", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Scheme { get; }

    [GeneratedRegex(@"^(.*@)?([\w.-]+|\[[0-9a-fA-F:]+\]):[0-9]+(/[0-9]*)?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex HostAndPort { get; }

    [GeneratedRegex(@"(^|,)\s*\$?\w+\s*=|:[0-9]+\s*,", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ConnectionStringPart { get; }

    // As in an .env file.
    [GeneratedRegex(@"^(export +)?[A-Z][A-Za-z0-9]*_\w*=", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Assignment { get; }

    [GeneratedRegex("(?<=[?&])password=(?<password>[^&]*)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex PasswordParameter { get; }

    /// <summary>Removes white space, and the quotes that a shell has kept, as cmd.exe does with single ones.</summary>
    public static string Unquote(string text) => text.Trim() switch
    {
        ['"', .. var inner, '"'] => Unquote(inner),
        ['\'', .. var inner, '\''] => Unquote(inner),
        ['\u201c' or '\u2018', .. var inner, '\u201d' or '\u2019'] => Unquote(inner),
        var plain => plain,
    };

    /// <summary>Returns null for a text that names no server, and so may be a file's path.</summary>
    /// <exception cref="CommandException">The text is malformed, or has a part that cannot be applied.</exception>
    public static ImportSource? Parse(string text, string directory)
    {
        if (new RedisCliLine(directory).Parse(Unquote(text)) is { } ofLine)
            return ofLine;
        var source = Unquote(Assignment.Replace(Unquote(text), ""));
        if (Scheme.IsMatch(source))
            return ParseUrl(source);
        if (source.StartsWith("unix:", StringComparison.Ordinal) && !HostAndPort.IsMatch(source))
            return ParseUrl(source.Insert("unix:".Length, "//"));
        if (IsSocketPath(source))
            return new() { Address = SocketAt(source, directory) };
        if (ConnectionStringPart.IsMatch(source))
            return ParseConnectionString(source);
        if (!HostAndPort.IsMatch(source))
            return null;
        // The library knows which of Azure's addresses use TLS.
        var server = ParseUrl($"redis://{source}");
        return server with { Tls = ConfigurationOptions.Parse(server.Address.ToString()).Ssl };
    }

    /// <summary>Parses the source of a command that reads no file, so that a host's name is enough.</summary>
    public static ImportSource ParseServer(string text, string directory)
    {
        if (Parse(text, directory) is { } server)
            return server;
        var name = Unquote(text);
        if (IsFileName(name) || File.Exists(Path.Combine(directory, UserPath.ExpandHome(name))))
            throw Invalid($"is a file, but this command reads a running Redis, which also knows its size, replicas and users. Write {Form}");
        return IsDomain(name) ? ParseConnectionString(name) : throw Invalid($"names no server. Write {Form}");
    }

    /// <summary>Refuses a value that names no server, unless it is a file or is named like an RDB file.</summary>
    /// <param name="path">The value as a full path.</param>
    public static void RequireFileForm(string path)
    {
        if (Directory.Exists(path))
            throw Invalid($"is a directory without RDB files. Write the path of an RDB file, or {Form}. For a directory of backups, use `redisinfra restore --from`");
        if (File.Exists(path) || path.EndsWith(".rdb", StringComparison.OrdinalIgnoreCase))
            return;
        // A missing file has the same exit code, whatever its name.
        throw CommandException.Failed(
            "invalid-url", $"--from: is neither an existing file nor a server. Write the path of an RDB file, or {Form}");
    }

    /// <summary>Goes by the name, because .NET cannot tell a socket from an empty file.</summary>
    public static bool IsSocketPath(string text) =>
        Path.GetExtension(text) is ".sock" or ".socket" && !ConnectionStringPart.IsMatch(text);

    public static NodeAddress SocketAt(string path, string directory)
    {
        path = UserPath.ExpandHome(path);
        var address = new NodeAddress(path is ['/', ..] ? path : Path.Join(directory, path), 0);
        var isUsable = address.IsUnixSocket && Encoding.UTF8.GetByteCount(address.Host) <= MaxSocketPathBytes;
        return isUsable ? address : throw Invalid($"a socket's full path must start with `/`, and have at most {MaxSocketPathBytes} bytes");
    }

    // A single word could be a password.
    private static bool IsDomain(string text) => text is "localhost" || (text.Contains('.', StringComparison.Ordinal) && IsHost(text));

    // None of these endings is a top-level domain.
    private static bool IsFileName(string text) =>
        Path.GetExtension(text).ToLowerInvariant() is ".conf" or ".rdb" or ".aof" or ".acl" or ".yaml" or ".yml" or ".json" or ".env";

    public static bool IsHost(string text) => Uri.CheckHostName(text) != UriHostNameType.Unknown;

    public static ImportSource ParseUrl(string text)
    {
        if (!Scheme.IsMatch(text))
            throw NotAUrl();
        // The passwords are cut out first, because people paste them with characters that a URL must escape.
        var inQuery = PasswordParameter.Match(text).Groups["password"].Value;
        var parts = PasswordParameter.Replace(text, "").Split("://", 2);
        var at = parts[1].LastIndexOf('@');
        var login = parts[1][..Math.Max(at, 0)].Split(':', 2);
        var password = login is [_, { Length: > 0 } inLogin] ? inLogin : inQuery;
        var location = parts[1][(at + 1)..];
        // As in redis-cli, a URL without a host means this machine.
        var defaultHost = location is "" or [':' or '/' or '?', ..] ? "127.0.0.1" : "";
        if (!Uri.TryCreate($"{parts[0]}://{defaultHost}{location}", UriKind.Absolute, out var url))
            throw NotAUrl();
        var isSocket = url.Scheme is "unix" or "redis+unix" or "redis+socket" or "redis-socket" && location is ['/', ..];
        if (!isSocket && url is not { Scheme: "redis" or "rediss" or "valkey" or "valkeys", Host.Length: > 0, Port: not 0 })
            throw NotAUrl();

        var parameters = url.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries).Select(p => p.Split('=', 2)).ToList();
        if (url.Fragment.Length > 0)
            throw Invalid($"has a part after `#`, which cannot be applied. Write {Form}");
        if (parameters.Exists(p => p[0] != "db"))
            throw Invalid("only the parameters `db` and `password` can be applied. Write rediss:// for TLS, and pass a CA certificate with --authority");

        var path = isSocket ? "" : url.AbsolutePath.Trim('/');
        var databases = parameters.Select(p => p[^1]).Concat(path.Length == 0 ? [] : [path]).Select(ParseDatabase).Distinct().ToList();
        if (databases.Count > 1)
            throw Invalid($"names the databases {string.Join(" and ", databases)}. Name one, or none to import all");
        return new()
        {
            Address = isSocket
                ? SocketAt(Uri.UnescapeDataString(url.AbsolutePath), directory: "/")
                : new(url.Host, url.Port > 0 ? url.Port : DefaultPort),
            Tls = url.Scheme is "rediss" or "valkeys",
            User = NullIfEmpty(Uri.UnescapeDataString(login[0])),
            Password = NullIfEmpty(Uri.UnescapeDataString(password)),
            Database = databases is [var database] ? database : null,
        };
    }

    /// <summary>Uses the first endpoint, from which the others are found. Options that only tune a client have no effect.</summary>
    private static ImportSource ParseConnectionString(string text)
    {
        var options = ReadOptions(text);
        var (host, port) = options.EndPoints.FirstOrDefault() switch
        {
            DnsEndPoint name when IsHost(name.Host) => (name.Host, name.Port),
            IPEndPoint address => (address.Address.ToString(), address.Port),
            _ => throw Invalid("a connection string must start with HOST:PORT, and have commas between its options"),
        };
        if (options.Ssl && options.SslHost is { Length: > 0 } certified && !certified.Equals(host, StringComparison.OrdinalIgnoreCase))
            throw Invalid("`sslHost` cannot be applied. Remove it, and connect to the name that the certificate has");
        if (options.SentinelUser is { Length: > 0 } and not AclUsers.Application && options.SentinelUser != options.User)
            throw Invalid("`sentinelUser` cannot be applied. Remove it, and give the password of the sentinels' default user");

        var primaryName = NullIfEmpty(options.ServiceName);
        if (port == 0)
            port = primaryName is not null ? DefaultSentinelPort : DefaultPortOf(options);
        return new()
        {
            Address = new(host, port),
            Tls = options.Ssl,
            User = NullIfEmpty(options.User),
            Password = NullIfEmpty(options.Password),
            Database = options.DefaultDatabase,
            PrimaryName = primaryName,
            SentinelPassword = primaryName is null ? null : NullIfEmpty(options.SentinelPassword ?? options.Password),
        };
    }

    private static int DefaultPortOf(ConfigurationOptions options) => options.Ssl ? DefaultTlsPort : DefaultPort;

    private static ConfigurationOptions ReadOptions(string text)
    {
        try
        {
            return ConfigurationOptions.Parse(text);
        }
        catch (Exception e) when (e is ArgumentException or FormatException)
        {
            throw Invalid("has an option that StackExchange.Redis does not accept. Keep only the address, `user`, `password` and `ssl`");
        }
    }

    private static string? NullIfEmpty(string? text) => string.IsNullOrEmpty(text) ? null : text;

    public static int ParseDatabase(string text) => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var database)
        ? database
        : throw Invalid("the database must be one number, as in redis://HOST/3. Leave it out to import all databases");

    private static CommandException NotAUrl() =>
        Invalid($"is not the URL of a Redis server. Write {Form}. For sentinels, name one of them and add --primary-name");

    public static CommandException Invalid(string message) => CommandException.Usage("invalid-url", $"--from: {message}");
}
