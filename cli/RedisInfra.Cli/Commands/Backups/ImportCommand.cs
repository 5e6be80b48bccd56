using System.CommandLine;
using RedisInfra.Backups;
using RedisInfra.Engine.Core;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra import</c>: copies keys into a deployment from another server or an RDB file.</summary>
internal static class ImportCommand
{
    private const string CopyingNewWritesMessage = "all keys are copied; now copying new writes. Stop the source's clients. The import ends ten seconds after the last write; then move them here";

    public static Command Create(Services services)
    {
        var common = new DayTwoOptions();
        var keyLoad = new KeyLoadOptions();
        var from = new Option<string>("--from") { Description = "An RDB file, or a server as rediss://[USER@]HOST[:PORT][/DATABASE] (redis:// without TLS). For a cluster, give any one node", HelpName = "URL|FILE", Required = true };
        var password = new Option<string?>("--password-file") { Description = "A file that contains the source's password", HelpName = "FILE" };
        var caFile = new Option<string?>("--authority") { Description = "The source's CA certificate (PEM), if this machine doesn't already trust it", HelpName = "FILE" };
        var follow = new Option<bool>("--follow") { Description = "Keep copying new writes until the source has had none for ten seconds" };
        var command = new Command("import", "Copy keys into a deployment from another Redis server or an RDB file")
        {
            keyLoad.Deployment, from, password, caFile, follow, keyLoad.Overwrite, keyLoad.Convert, keyLoad.Yes,
        };
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            string? ContentOf(Option<string?> file) =>
                parsed.GetValue(file) is { } path ? ReadFile(file.Name, Path.GetFullPath(path, services.WorkingDirectory)) : null;

            var urlOrFile = parsed.GetRequiredValue(from);
            var server = ImportUrl.Parse(urlOrFile);
            if (server is null)
                ImportUrl.RequireFileForm(Path.GetFullPath(urlOrFile, services.WorkingDirectory));
            if (server is null && new Option[] { password, caFile, follow }.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false }) is { } unused)
                throw CommandException.Usage("conflicting-options", $"{unused.Name}: can't be used with a file. Remove it, or pass a server's URL to --from");
            if (server is { Tls: false } && parsed.GetValue(caFile) is not null)
                throw CommandException.Usage("conflicting-options", "--authority: can't be used without TLS. Start the URL with rediss://, or remove --authority");
            if (server is not null)
                server = server with { Password = ContentOf(password), Authority = ContentOf(caFile) };

            var (session, stack) = await common.FindAsync(parsed, services, stop);
            var target = await session.ChooseForAsync(DayTwoOperation.Import, stack, parsed.GetRequiredValue(keyLoad.Deployment), stop);
            var import = new ImportRun(target, services.Time) { Converts = parsed.GetValue(keyLoad.Convert), Warn = session.Warn };

            Task<KeyTally> LoadAsync(bool overwrite, Action<long> report, IRunView view, CancellationToken token)
            {
                if (server is null)
                    return import.FromFileAsync(Path.GetFullPath(urlOrFile, services.WorkingDirectory), overwrite, report, token);
                Action? onCopyingNewWrites = parsed.GetValue(follow) ? () => view.Print(CopyingNewWritesMessage) : null;
                return import.FromServerAsync(server, overwrite, report, token, onCopyingNewWrites);
            }

            return await keyLoad.RunAsync(parsed, session, stack, $"importing to {target.Name}", $"imported to {target.Name}", totalKeys: null, LoadAsync, stop);
        });
        return command;
    }

    private static string ReadFile(string option, string path)
    {
        try
        {
            return File.ReadAllText(path).Trim();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandException.Usage("file-unreadable", $"{option} {path}: can't be read: {e.Message}");
        }
    }
}
