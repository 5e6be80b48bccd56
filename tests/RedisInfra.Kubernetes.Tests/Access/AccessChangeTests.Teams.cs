using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Tests;

public sealed partial class AccessChangeTests
{
    /// <summary>A second stack's user survives a failover and the owner's update, and removing it leaves the other user.</summary>
    private static async Task KeepTeamUserAsync(AccessStack stack, TestClient client)
    {
        var ns = stack.Data.Namespace;
        await using var team = await CreateTeamStackAsync(stack.Data);
        team.WriteStack(TeamStackWith(ns, """{ orders: "orders:*", orders.worker: "orders:jobs:*" }"""));
        Assert.DoesNotContain("[not-verified]", (await team.Up("--skip-preview")).Output);
        var outputs = await team.Outputs();
        var (orders, worker) = (outputs["orders"]!, outputs["orders.worker"]!);

        // No retry, because the update has promised that the users work.
        Assert.Equal("OK", await AskPrimaryAsync(client, ns, worker, "SET", "orders:jobs:1", "kept"));
        Assert.StartsWith("NOPERM", await AskPrimaryAsync(client, ns, worker, "SET", "orders:1", "x"));
        var operatorPassword = (await ns.ExecAsync("data-node-0", "sh", "-c", "cat $PASSWORDS/operator")).Output;
        var defaultPassword = await ns.KubectlAsync("get", "secret", "data-auth", "--output", """go-template={{index .data "redis-password" | base64decode}}""");
        var state = (await team.Succeeds("stack", "export", "--show-secrets")).Output;
        Assert.All([operatorPassword, defaultPassword], password => Assert.DoesNotContain(password.Trim(), state));

        await WithoutLossAsync(client, async () =>
        {
            var primary = await client.PrimaryHostAsync();
            await ns.KubectlAsync("delete", "pod", primary.Split('.')[0]);
            await ns.UntilRolledOutAsync();
            Assert.NotEqual(primary, await client.PrimaryHostAsync());
            Assert.Equal("kept", await AskAsync(client, ns, orders, $"{primary}:6379", "GET", "orders:jobs:1"));

            stack.Auth["teams"] = """{ orders: { keys: ["orders:*", "%R~prices:*"] } }""";
            await stack.UpAsync("--skip-preview");
        });
        Assert.Equal("kept", await AskPrimaryAsync(client, ns, worker, "GET", "orders:jobs:1"));
        Assert.DoesNotContain("[team-user-removed]", await ns.LogAsync("data-node-1"));

        // The user `orders` also gets a new password, and the last line shows that the previous one still works.
        team.WriteStack(TeamStackWith(ns, """{ orders: "orders:*" }""", rotation: 1));
        await team.Up("--skip-preview");
        await ns.UntilAsync(() => ns.RedisCliAsync("data-node-1", "ACL", "USERS"), users => !users.Contains("orders.worker", StringComparison.Ordinal));
        Assert.Equal("kept", await AskPrimaryAsync(client, ns, orders, "GET", "orders:jobs:1"));
    }

    private static string TeamStackWith(TestNamespace ns, string users, int rotation = 0) => $"""
        config:
          redisinfra:scenario: team
          redisinfra:namespace: {ns.Name}
          redisinfra:users: {users}
          redisinfra:rotation: {rotation}
        """;

    /// <summary>Creates a stack in the owner's backend, whose credentials have only the documented Role.</summary>
    private static async Task<PulumiStack> CreateTeamStackAsync(PulumiDeployment owner)
    {
        var ns = owner.Namespace;
        var team = await PulumiStack.Init("", "team", Repository.BuildOf("tests/RedisInfra.PulumiSample"), owner.Pulumi);
        await ns.ApplyAsync(await File.ReadAllTextAsync(Repository.Path("docs/kubernetes-team-role.yaml")));
        await ns.KubectlAsync("create", "serviceaccount", "orders");
        await ns.KubectlAsync("create", "rolebinding", "orders", "--role=data-team-orders", $"--serviceaccount={ns.Name}:orders");
        team.Environment["KUBECONFIG"] = await ns.WriteKubeconfigAsync("orders", team.Project.Root);
        return team;
    }

    /// <summary>Finds the primary through the sentinels and sends it a command, both with only the user's variables.</summary>
    private static async Task<string> AskPrimaryAsync(TestClient client, TestNamespace ns, JsonNode variables, params string[] command)
    {
        var sentinel = ((string)variables["SENTINEL_ADDRS"]!).Split(',')[0];
        var primary = await AskAsync(client, ns, variables, sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", $"{variables["SENTINEL_MASTER_NAME"]}");
        return await AskAsync(client, ns, variables, primary.Replace('\n', ':'), command);
    }

    private static async Task<string> AskAsync(TestClient client, TestNamespace ns, JsonNode variables, string address, params string[] command)
    {
        const string Script = """exec "$(command -v redis-cli || command -v valkey-cli)" --user "$1" -h "${2%:*}" -p "${2#*:}" "${@:3}" 2>&1""";
        string[] login = ["env", $"REDISCLI_AUTH={variables["REDIS_PASSWORD"]}", "bash", "-c", Script, "client", $"{variables["REDIS_USERNAME"]}"];
        return (await ns.ExecAsync(client.Pod, [.. login, address, .. command])).Output.Trim();
    }
}
