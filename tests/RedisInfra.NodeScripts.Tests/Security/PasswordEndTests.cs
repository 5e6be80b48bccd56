using System.Collections.Immutable;
using RedisInfra.NodeScripts.Tests.Support;
using RedisInfra.Topology;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A replaced password stops working at its end, and stays refused.</summary>
public sealed class PasswordEndTests
{
    // A file stands in for each pod's server, and a password's hash repeats its letter.
    private const string Pods = """
        cd "$(mktemp -d)"
        trap 'rm -r "$PWD"' EXIT
        ACCEPTED=$PWD/accepted PORT=1 SENTINELS='' TICKS=0 CLOCK=1000 IN_POD=yes
        echo '!external default 500 own/' >accepted
        load() { :; }; log() { :; }; ticks() { :; }; date() { echo "$CLOCK"; }
        hash() { printf '#%s' "$(printf %064d 0 | tr 0 "$1")"; }
        hash_of() { hash "$(cat "$1")"; }
        password_of() { echo "$PASSWORDS/default"; }
        call() {
          case ${2-}/${3-} in
            ACL/LIST) echo "user default on $(xargs <"${1%:*}/acl") +@all" ;;
            CLIENT/KILL) echo closed >>"${1%:*}/closed" ;;
            *) while read -r _ _ _ rule; do
              case $rule in '#'*) echo "$rule" >>"${1%:*}/acl" ;; *) sed -i "/${rule#?}/d" "${1%:*}/acl" ;; esac
              echo OK
            done ;;
          esac
        }
        at() { NODE_HOME=$1 DATA_DIR=$1 PASSWORDS=$1 LOOPBACK=$1 PEERS=$(without "$1:1" 'one:1 two:1'); }
        sees() (
          at "$1" && echo "$2" >"$1/default" && . "./$1/state"
          watch_passwords
          end_passwords
          echo "APPLIED_PASSWORDS='$APPLIED_PASSWORDS' RECHECK_AT=$RECHECK_AT" >"$1/state"
        )
        restarts() (at "$1" && echo "$2" >"$1/default" && : >"$1/state" && external_hashes default "$1/default" 60 '' '' | xargs -n 1 >"$1/acl")
        job() (at "$1" && mkdir -p job && echo "$2" >job/default && PASSWORDS=job && set_external_passwords "$1:1" 0)
        show() { for pod in one two; do echo "$(grep -v "$END_MARK" $pod/acl | cut -c 2 | sort | xargs)$([ ! -f $pod/closed ] || echo ' closed')"; done; }
        for pod in one two; do mkdir $pod && restarts $pod a; done
        sees one a; sees two a

        """;

    [Theory, Runs(Needs.Redis)]
    [InlineData("sees one b; sees one c; sees two c", "b c", "c closed")]
    [InlineData("sees one b; sees two c; sees one c", "b c", "c closed")]
    [InlineData("sees two c; sees one b; sees one c", "b c", "c closed")]
    [InlineData("sees one b; sees two b; sees one c; sees two c; CLOCK=1400; restarts one c; sees one c", "b c", "c closed")]
    [InlineData("sees one c; sees two c; job one a", "a c", "c closed")]
    [InlineData("sees one c; sees two c; sees one a; sees two a; sees one c; sees two c", "a c", "c closed")]
    [InlineData("echo '!external default 0 own/' >accepted; job one c; job two c; sees one a; sees two a", "c closed", "c closed")]
    public async Task The_pods_of_an_existing_Secret_agree_on_the_previous_password_and_its_end(string steps, string during, string after)
    {
        var output = await Functions.Run("sh", Pods + steps + "\nfor CLOCK in 1499 1500; do TICKS=${CLOCK}000; sees one c; sees two c; show; done");

        Assert.Equal($"{during}\n{during}\n{after}\n{after}", output);
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task A_revoked_password_stays_refused_if_the_Secret_goes_back_and_all_pods_restart(string shell) => Assert.Equal(
        "closed\nclosed\nc closed\nc closed",
        (await Functions.Run(shell, Pods + """
            echo '!external default 0 own/' >accepted
            for pod in one two; do job $pod b && sees $pod b; done
            for pod in one two; do restarts $pod a && sees $pod a; done
            show | sed 's/^ //'
            sees one c; sees two c; show
            """)));

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_server_closes_the_connections_at_the_end_and_starts_without_the_password()
    {
        using var lab = Lab.Standalone();
        var end = DateTimeOffset.UtcNow.AddHours(1);
        string EndAt(DateTimeOffset time) => $"{AclUsers.Hashes(["default-password"])[..33]}{0:D20}{time.ToUnixTimeSeconds():D12}";
        void WriteUsers(DateTimeOffset time)
        {
            var passwords = AclTestHelper.Passwords.ToDictionary(user => user.Key, user => ImmutableArray.Create(user.Value));
            passwords["default"] = ["new", "default-password", EndAt(time)];
            var acl = AclUsers.Render(NodeKind.Data, passwords, new());
            HomeWriter.Write(lab.First, "secrets/users.acl", acl);
            File.WriteAllText(Path.Combine(lab.DeploymentHome, "secrets", "data.acl"), acl);
        }

        WriteUsers(end);
        await lab.Up();
        using var early = lab.First.Connect("default");
        await lab.First.RunFunctions("end_passwords");
        Assert.Equal("PONG", early.Send("PING"));

        await lab.First.RunFunctions($"date() {{ echo {end.ToUnixTimeSeconds()}; }}; end_passwords");
        Assert.ThrowsAny<IOException>(() => early.Send("PING"));
        Assert.StartsWith("-WRONGPASS", lab.First.Connect().Send("AUTH", "default", "default-password"), StringComparison.Ordinal);

        WriteUsers(end.AddHours(-2));
        lab.First.Kill();
        lab.First.Start();
        await lab.Form();
        using var later = lab.First.Connect();
        Assert.StartsWith("-WRONGPASS", later.Send("AUTH", "default", "default-password"), StringComparison.Ordinal);
        Assert.Equal("OK", later.Send("AUTH", "default", "new"));
    }
}
