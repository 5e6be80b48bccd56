using System.CommandLine;
using RedisInfra.Backups;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra import</c></summary>
internal static class ImportCommand
{
    private const int DefaultPort = 6379;

    private const string Followed = "all keys are copied, and what is written follows: stop the clients there; ten seconds after the last write this ends, and they can start here";

    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var refill = new RefillOptions();
        var from = new Option<string>("--from") { Description = "A Redis elsewhere, rediss://[USER@]HOST[:PORT] (redis:// without encryption), one node of a cluster is enough; or a snapshot file", HelpName = "URL|FILE", Required = true };
        var password = new Option<string?>("--password-file") { Description = "Where its password is", HelpName = "FILE" };
        var authority = new Option<string?>("--authority") { Description = "Who signed its certificate, as PEM, if not an authority that this machine trusts", HelpName = "FILE" };
        var follow = new Option<bool>("--follow") { Description = "Go on with what is written there, until nothing is for ten seconds: then its clients have moved" };
        var command = new Command("import", "Write to a deployment what a Redis elsewhere holds") { refill.Deployment, from, password, authority, follow, refill.Overwrite, refill.Yes };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var session = common.Open(parsed, services);
            string? Read(Option<string?> file) => parsed.GetValue(file) is { } path ? ReadFile(file.Name, Path.GetFullPath(path, services.WorkingDirectory)) : null;
            var place = parsed.GetRequiredValue(from);
            var source = SourceOf(place) is { } server ? server with { Password = Read(password), Authority = Read(authority) } : null;
            if (source is null && parsed.GetValue(follow))
                throw CliException.Usage("conflicting-options", "--follow: nobody writes to a file: leave it out, or name a server with --from");
            var target = await refill.TargetAsync(parsed, session, stop);
            var import = new ImportRun(target, services.Time);
            return await refill.RunAsync(parsed, session, $"importing to {target.Name}", $"imported to {target.Name}", all: null, (overwrite, report, view) => source is null
                ? import.FromFileAsync(Path.GetFullPath(place, services.WorkingDirectory), overwrite, report, stop)
                : import.FromServerAsync(source, overwrite, report, stop, parsed.GetValue(follow) ? () => view.Say(Followed) : null));
        });
        return command;
    }

    /// <summary>Null for a file.</summary>
    private static ImportSource? SourceOf(string place)
    {
        if (!Uri.TryCreate(place, UriKind.Absolute, out var address) || address.Scheme is not ("redis" or "rediss"))
            return null;
        return address.UserInfo.Contains(':', StringComparison.Ordinal)
            ? throw CliException.Usage("secret-in-arguments", "--from: a password on the command line is for everybody on this machine to read: write it to a file, and add --password-file FILE")
            : new() { Address = new(address.Host, address.Port > 0 ? address.Port : DefaultPort), Tls = address.Scheme == "rediss", User = address.UserInfo is { Length: > 0 } user ? user : null };
    }

    private static string ReadFile(string option, string path)
    {
        try
        {
            return File.ReadAllText(path).Trim();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CliException.Usage("file-unreadable", $"{option} {path}: can't be read: {e.Message}");
        }
    }
}
