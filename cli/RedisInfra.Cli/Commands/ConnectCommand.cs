using System.CommandLine;
using System.ComponentModel;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary><c>redisinfra connect</c></summary>
internal static class ConnectCommand
{
    public static Command Create(Services services)
    {
        var common = new CommonOptions();
        var choice = new NodeChoice();
        var user = new Option<string>("--user") { Description = "The ACL user: `default` has application rights, `operator` has all rights", HelpName = "NAME", DefaultValueFactory = _ => AclUsers.Application };
        var words = new Argument<string[]>("COMMAND") { Description = "A Redis command to run, after `--`. Without one, redis-cli is interactive", Arity = ArgumentArity.ZeroOrMore };
        var command = new Command("connect", "Open redis-cli on a deployment's primary, or on the node given with --node") { words, user };
        choice.AddTo(command);
        common.AddTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            var session = common.Open(parsed, services);
            var chosen = await choice.ReadAsync(parsed, session, stop);
            if (chosen is not [var (deployment, nodes)])
                throw CliException.Usage("missing-option", $"--deployment is missing: choose one of {string.Join(", ", chosen.Select(c => c.Deployment.Name))}");
            if (!deployment.ReachableFromHere)
                throw CliException.Usage("unsupported-on-platform", $"{deployment.Name}: its pods can't be reached from this machine. Run redis-cli in a pod with `kubectl exec`");
            var node = nodes.Count == 1 ? nodes[0] : await PrimaryAsync(session, deployment);
            return await RunAsync(deployment, node, parsed.GetRequiredValue(user), parsed.GetValue(words) ?? [], stop);
        });
        return command;
    }

    private static async Task<RunningNode> PrimaryAsync(Session session, RunningDeployment deployment)
    {
        var status = await session.Services.Status(deployment);
        var primary = status.Nodes.FirstOrDefault(n => n.Role == NodeRole.Primary)?.Name;
        return deployment.Nodes.FirstOrDefault(n => n.Name == primary) ?? throw CliException.Failed("no-primary", $"{deployment.Name}: no primary was found. List the nodes with `redisinfra status`, then pass --node NAME");
    }

    private static async Task<int> RunAsync(RunningDeployment deployment, RunningNode node, string user, string[] words, CancellationToken stop)
    {
        var password = PasswordOf(deployment, user);
        var directory = Directory.CreateTempSubdirectory("redisinfra-connect-").FullName;
        try
        {
            string[] arguments =
            [
                "-h", node.Host, "-p", node.Port.ToString(CultureInfo.InvariantCulture),
                .. deployment.Shape.Slots > 0 ? ["-c"] : Array.Empty<string>(),
                .. deployment.Tls ? Trust(directory, deployment.Certificates) : [],
                .. password is null ? Array.Empty<string>() : ["--user", user, "--no-auth-warning"],
                .. words,
            ];
            // In its environment, which only this user and root can read: redis-cli takes passwords from nowhere else that isn't argv.
            var environment = new Dictionary<string, string>(StringComparer.Ordinal);
            if (password is not null)
                environment["REDISCLI_AUTH"] = password;
            return await Foreground.RunAsync("redis-cli", arguments, environment, stop);
        }
        catch (Win32Exception)
        {
            throw CliException.Failed("program-not-found", "redis-cli isn't installed (Debian: apt-get install redis-tools)");
        }
        finally
        {
            Directory.Delete(directory, recursive: true);
        }
    }

    private static string? PasswordOf(RunningDeployment deployment, string user) => user switch
    {
        _ when deployment.Password is null => null,
        AclUsers.Application => deployment.Password,
        AclUsers.Operator => deployment.OperatorPassword,
        _ => deployment.Users?.GetValueOrDefault(user)?.Password
            ?? throw CliException.Usage("unknown-user", $"--user {user}: unknown user. Choose one of {string.Join(", ", new[] { AclUsers.Application, AclUsers.Operator }.Concat(deployment.Users?.Keys ?? []))}"),
    };

    private static string[] Trust(string directory, RunningCertificates? certificates)
    {
        if (certificates is null)
            return ["--tls"];
        string Write(string name, string text)
        {
            var path = Path.Combine(directory, name);
            PrivateFile.Replace(path, System.Text.Encoding.ASCII.GetBytes(text));
            return path;
        }

        return ["--tls", "--cacert", Write("ca.crt", certificates.Authority), "--cert", Write("tls.crt", certificates.Certificate), "--key", Write("tls.key", certificates.Key)];
    }
}
