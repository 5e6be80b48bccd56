using System.CommandLine;
using RedisInfra.Backups;

namespace RedisInfra.Cli.Commands;

/// <summary>The options with which <c>import</c>, <c>compare</c> and <c>init</c> reach another Redis.</summary>
internal sealed class SourceOptions
{
    public const string PasswordFile = "--password-file";

    private readonly Option<string?> _password = FileOption(PasswordFile, "A file that contains the source's password");
    private readonly Option<string?> _authority = FileOption("--authority", "The source's CA certificate (PEM), if this machine doesn't already trust it");
    private readonly Option<string?> _certificate = FileOption("--certificate", "A client certificate (PEM), if the source requires one");
    private readonly Option<string?> _key = FileOption("--key", "The client certificate's private key (PEM), unless that file contains it");
    private readonly Option<string?> _sentinelPassword = FileOption("--sentinel-password-file", "A file that contains the password of the source's sentinels");

    private readonly Option<string?> _primaryName = new("--primary-name")
    {
        Description = "The name under which the source's sentinels know its primary, such as mymaster. --from then names any one sentinel",
        HelpName = "NAME",
    };

    public Option[] All => [_password, _authority, _certificate, _key, _primaryName, _sentinelPassword];

    /// <summary>Refuses the first of the options that the user has given.</summary>
    public static void Refuse(ParseResult parsed, Option[] options, string reason)
    {
        if (Array.Find(options, option => parsed.GetResult(option) is { Implicit: false }) is { } given)
            throw CommandException.Usage("conflicting-options", $"{given.Name}: {reason}");
    }

    public void AddTo(Command command) => Array.ForEach(All, command.Add);

    /// <summary>Adds the options' values to the source that a URL describes.</summary>
    public ImportSource Apply(ImportSource server, ParseResult parsed, Services services)
    {
        string? ContentOf(Option<string?> file) =>
            parsed.GetValue(file) is { } path ? InputText.ReadFile(file.Name, services.PathOf(path)) : null;

        if (server.Address.IsUnixSocket)
        {
            var inCluster = parsed.CommandResult.Command.Options.Where(option => option.Name == InClusterImport.OptionName);
            Refuse(parsed, [.. inCluster], "can't be used with a Unix socket, which no pod can reach. Remove the option");
        }

        if (!server.Tls)
            Refuse(parsed, [_authority, _certificate, _key], "can't be used without TLS. Start the URL with rediss://, or remove the option");
        if (parsed.GetValue(_certificate) is null && server.Certificate is null)
            Refuse(parsed, [_key], "needs --certificate");
        if (server.PrimaryName is not null)
            Refuse(parsed, [_primaryName], "the connection string has a `serviceName` too. Remove one of them");
        else if (parsed.GetValue(_primaryName) is null)
            Refuse(parsed, [_sentinelPassword], "needs --primary-name");
        if (server.Password is not null || server.SentinelPassword is not null)
        {
            var option = server.Password is null ? _sentinelPassword : _password;
            throw CommandException.Usage(
                "secret-in-arguments",
                $"--from: has a password, which other users of this machine can read while the command runs. Remove it there, and pass it with {option.Name}");
        }

        return server with
        {
            Password = ContentOf(_password),
            Authority = ContentOf(_authority) ?? server.Authority,
            Certificate = ContentOf(_certificate) ?? server.Certificate,
            Key = ContentOf(_key) ?? server.Key,
            PrimaryName = parsed.GetValue(_primaryName) ?? server.PrimaryName,
            SentinelPassword = ContentOf(_sentinelPassword),
        };
    }

    private static Option<string?> FileOption(string name, string description) => new(name) { Description = description, HelpName = "FILE" };
}
