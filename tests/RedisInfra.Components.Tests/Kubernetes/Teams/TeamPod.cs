using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>The volumes of a pod with the teams <c>orders</c> and <c>billing</c>, in which <c>teams.sh</c> runs beside a real server.</summary>
internal sealed class TeamPod : IDisposable
{
    public const string Revision = "0123456789abcdef";

    // `sync` stands for the kubelet, which gives each version of a volume a new directory.
    private const string Prelude = """
        cd "$1"
        TEAMS=teams CONFIG=config LOOPBACK='' PORT='' LOG_PREFIX=pod
        load() { :; }
        call() { shift && redis-cli -s socket -e "$@"; }
        may() { [ "$(redis-cli -s socket ACL DRYRUN "$@")" = OK ] && echo yes || echo no; }
        users() { redis-cli -s socket ACL USERS | sort | xargs; }
        sync() { mkdir "config/..$((version = ${version:-0} + 1))" && { watch_teams || :; }; }
        { echo 'user default on nopass ~* &* +@all' && echo 'user orders.central on nopass' && read_declarations | grep '^user '; } >users.acl || :
        redis-server --port 0 --unixsocket socket --aclfile users.acl --save '' >log &
        trap 'kill $!; wait' EXIT
        until redis-cli -s socket PING >/dev/null 2>&1; do kill -0 $! || { cat log && exit 1; }; sleep 0.02; done

        """;

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("teams-");

    public TeamPod(TeamSettings orders)
    {
        Write("config/users", "default +@all\norders.central +get\n");
        Write("config/team.orders", new TeamLimits("orders", orders).Render(NodeKind.Data, ["getdel"]));
        Write("config/team.billing", new TeamLimits("billing", new() { Keys = ["billing:*"] }).Render(NodeKind.Data, []));
        Write("teams/billing/user-1", Declaration("billing", "~billing:* +@read"));
    }

    public static string Declaration(string user, string rules, string password = "secret") =>
        $"{user} {Revision} {AclUsers.Hashes([password])} {rules}";

    public void Write(string path, string text)
    {
        var file = new FileInfo(Path.Combine(_directory.FullName, path));
        file.Directory!.Create();
        File.WriteAllText(file.FullName, text);
    }

    /// <summary>Starts the server with the declared users, as pod.sh does, and runs the steps. The error output is the pod's log.</summary>
    public async Task<ProcessResult> RunAsync(string steps)
    {
        var sources = InstalledScripts.Sources;
        Write("script", sources["lib.sh"] + sources["users.sh"] + sources["password-ends.sh"] + sources["teams.sh"] + Prelude + steps);
        var run = await ChildProcess.RunAsync(["sh", "-eu", Path.Combine(_directory.FullName, "script"), _directory.FullName]);
        Assert.True(run.ExitCode == 0, run.ToString());
        return run;
    }

    public void Dispose() => _directory.Delete(recursive: true);
}
