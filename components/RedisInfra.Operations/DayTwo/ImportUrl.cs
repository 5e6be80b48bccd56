using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Backups;

namespace RedisInfra.Operations;

/// <summary>Parses the URL of <c>import --from</c>. Every part is applied or refused. No error quotes a value, because the URL may hold a password.</summary>
internal static partial class ImportUrl
{
    private const int DefaultPort = 6379;

    private const string Form = "redis://[USER@]HOST[:PORT][/DATABASE], or rediss:// for TLS";

    // A Windows drive has only one letter.
    [GeneratedRegex("^ *[A-Za-z][A-Za-z0-9+.-]+://", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Scheme { get; }

    [GeneratedRegex(@":[0-9]+([/\\][0-9]*)?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex EndsWithPort { get; }

    /// <summary>Returns null for a text that is not a URL, and so is a file's path.</summary>
    /// <exception cref="CommandException">The URL is malformed, or has a part that cannot be applied.</exception>
    public static ImportSource? Parse(string text)
    {
        if (!Scheme.IsMatch(text))
            return null;
        if (!Uri.TryCreate(text, UriKind.Absolute, out var url) || url.Scheme is not ("redis" or "rediss" or "valkey" or "valkeys") || url.Host.Length == 0 || url.Port == 0)
            throw Invalid($"is not the URL of a Redis server. Write {Form}, or the path of an RDB file");
        var parameters = url.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries).Select(p => p.Split('=', 2)).ToList();
        if (url.UserInfo.Contains(':', StringComparison.Ordinal) || parameters.Exists(p => p[0] == "password"))
            throw CommandException.Usage("secret-in-arguments", "--from: other users can read a password on the command line. Put it in a file and pass --password-file FILE");
        if (url.Fragment.Length > 0)
            throw Invalid($"has a part after `#`, which cannot be applied. Write {Form}");
        if (parameters.Find(p => p[0] != "db") is { } unknown)
            throw Invalid($"the parameter `{unknown[0]}` cannot be applied. Write {Form}, and pass a CA certificate with --authority");

        var path = url.AbsolutePath.Trim('/');
        var databases = parameters.Select(p => p[^1]).Concat(path.Length == 0 ? [] : [path]).Select(ParseDatabase).Distinct().ToList();
        if (databases.Count > 1)
            throw Invalid($"names the databases {string.Join(" and ", databases)}. Name one, or none to import all");
        return new()
        {
            Address = new(url.Host, url.Port > 0 ? url.Port : DefaultPort),
            Tls = url.Scheme is "rediss" or "valkeys",
            User = url.UserInfo.Length > 0 ? Uri.UnescapeDataString(url.UserInfo) : null,
            Database = databases is [var database] ? database : null,
        };
    }

    /// <summary>Refuses a value that is not a URL, if it is a directory or looks like an address.</summary>
    /// <param name="path">The value as a full path.</param>
    public static void RequireFileForm(string path)
    {
        if (Directory.Exists(path))
            throw Invalid($"is a directory. Write the path of an RDB file, or {Form}. For a directory of backups, use `redisinfra restore --from`");
        if (!File.Exists(path) && EndsWithPort.IsMatch(path))
            throw Invalid($"is an address without a scheme. Write {Form}, or the path of an RDB file");
    }

    private static int ParseDatabase(string text) => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var database)
        ? database
        : throw Invalid("the database must be one number, as in redis://HOST/3. Leave it out to import all databases");

    private static CommandException Invalid(string message) => CommandException.Usage("invalid-url", $"--from: {message}");
}
