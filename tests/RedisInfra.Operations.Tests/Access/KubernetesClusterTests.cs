namespace RedisInfra.Operations.Tests;

/// <summary>How the Kubernetes client reads kubeconfigs and reports failures, against a stub API server.</summary>
[Runs(Needs.Linux)]
public sealed class KubernetesClusterTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("redisinfra-kubeconfig-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_refusal_names_the_missing_right_for_requests_and_for_tunnels()
    {
        using var server = new StubApiServer(403, """{"message":"not for you"}""");
        var access = AccessTo(KubernetesCluster.FromText(server.Kubeconfig(), context: null));

        var read = await Assert.ThrowsAsync<CommandException>(() => access.Objects.ReadSecretAsync("cache-auth"));
        var forward = await Assert.ThrowsAsync<CommandException>(() => access.Pods.ForwardAsync("cache-node-0", 6379, CancellationToken.None));

        Assert.Equal(("cluster-forbidden", "cluster-forbidden"), (read.Code, forward.Code));
        Assert.Contains("`get` on `secrets` in namespace shop", read.Message);
        Assert.Contains("`get` on `pods/portforward` in namespace shop", forward.Message);
        Assert.Equal(2, server.Received.Count(line => line == "Authorization: Bearer secret-token"));
    }

    [Fact]
    public async Task A_tunnel_to_a_missing_pod_says_that_the_pod_is_missing()
    {
        using var server = new StubApiServer(404, """{"message":"not found"}""");
        var pods = AccessTo(KubernetesCluster.FromText(server.Kubeconfig(), context: null)).Pods;

        Assert.Equal("pod-missing", (await Assert.ThrowsAsync<CommandException>(() => pods.ForwardAsync("cache-node-0", 6379, CancellationToken.None))).Code);
    }

    [Theory]
    [InlineData(401, "{}", "cluster-unauthorized")]
    [InlineData(502, "<html>bad gateway</html>", "cluster-refused")]
    [InlineData(200, "<html>log in first</html>", "cluster-unreachable")]
    public async Task A_bad_answer_has_a_code_and_names_the_server(int status, string body, string code)
    {
        using var server = new StubApiServer(status, body);

        var error = await FailureOf(KubernetesCluster.FromText(server.Kubeconfig(), context: null));

        Assert.Equal(code, error.Code);
        Assert.Contains(server.Url, error.Message);
        Assert.DoesNotContain("secret-token", error.Message);
    }

    [Theory]
    [InlineData(2, "cluster-forbidden")]
    [InlineData(3, "cluster-unreachable")]
    public async Task A_read_is_repeated_twice_if_its_connection_breaks(int breaks, string code)
    {
        using var server = new StubApiServer(403) { BrokenAnswers = breaks };

        Assert.Equal(code, (await FailureOf(KubernetesCluster.FromText(server.Kubeconfig(), context: null))).Code);
    }

    [Fact]
    public async Task A_cluster_that_does_not_answer_is_not_taken_for_an_empty_one()
    {
        var server = new StubApiServer(200);
        server.Dispose();

        var contents = await AccessTo(KubernetesCluster.FromText(server.Kubeconfig(), context: null)).InspectAsync();

        Assert.False(contents.IsGone);
        Assert.EndsWith("[cluster-unreachable]", contents.Failure);
    }

    [Fact]
    public async Task A_certificate_for_another_name_gets_no_token()
    {
        using var server = new StubApiServer(404);

        var error = await FailureOf(KubernetesCluster.FromText(server.Kubeconfig(serverName: "other.test"), context: null));

        Assert.Equal("cluster-unreachable", error.Code);
        Assert.Empty(server.Received);
    }

    [Fact]
    public async Task A_credential_plugin_beside_the_kubeconfig_gets_its_arguments_unchanged()
    {
        using var server = new StubApiServer(404);
        var plugin = Write("plugin", """
            #!/bin/sh
            printf '%s\n' "$@" >"$0.arguments"
            echo '{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":"'"$TOKEN"'"}}'
            """);
        File.SetUnixFileMode(plugin, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var kubeconfig = Write("config", server.Kubeconfig(
            """{ exec: { apiVersion: client.authentication.k8s.io/v1, command: ./plugin, args: [two words, 'a "quote" \'], env: [{ name: TOKEN, value: issued }] } }"""));

        Assert.Null(await AccessTo(KubernetesCluster.FromFile(kubeconfig, context: null)).Objects.ReadSecretAsync("cache-auth"));

        Assert.Contains("Authorization: Bearer issued", server.Received);
        Assert.Equal(["two words", "a \"quote\" \\"], await File.ReadAllLinesAsync($"{plugin}.arguments"));
    }

    [Fact]
    public async Task A_list_of_files_is_merged_and_a_context_must_match_in_case()
    {
        using var server = new StubApiServer(404);
        var first = Write("first", "contexts: [{ name: TEST, context: { cluster: undefined } }]");
        var files = string.Join(
            Path.PathSeparator, Path.Combine(_directory, "absent"), first, Write("second", server.Kubeconfig("{ token: t, as: deployer }")));

        Assert.Null(await AccessTo(KubernetesCluster.FromProvider(files, "test")).Objects.ReadSecretAsync("cache-auth"));

        Assert.Contains("Impersonate-User: deployer", server.Received);
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("users: [{ name: a, user: { token: secret-token } }]", "absent")]
    [InlineData("users: secret-token", null)]
    [InlineData("secret-token: [", null)]
    [InlineData("{ current-context: a, contexts: [{ name: a }] }", null)]
    public async Task A_bad_kubeconfig_selects_no_other_cluster_and_is_not_quoted(string kubeconfig, string? context)
    {
        var error = await FailureOf(KubernetesCluster.FromText(kubeconfig, context));

        Assert.Equal("kubeconfig-invalid", error.Code);
        Assert.DoesNotContain("secret-token", error.Message);
    }

    [Fact]
    public async Task A_missing_file_and_a_missing_plugin_are_named()
    {
        using var server = new StubApiServer(404);
        var absent = Path.Combine(_directory, "absent");
        var withPlugin = server.Kubeconfig($"{{ exec: {{ apiVersion: client.authentication.k8s.io/v1, command: {absent} }} }}");

        foreach (var cluster in new[] { KubernetesCluster.FromFile(absent, context: null), KubernetesCluster.FromText(withPlugin, context: null) })
        {
            var error = await FailureOf(cluster);
            Assert.Equal("kubeconfig-invalid", error.Code);
            Assert.Contains(absent, error.Message);
        }
    }

    private static KubernetesAccess AccessTo(KubernetesCluster cluster) => new(cluster, "shop", "cache");

    private static Task<CommandException> FailureOf(KubernetesCluster cluster) =>
        Assert.ThrowsAsync<CommandException>(() => AccessTo(cluster).Objects.ReadSecretAsync("cache-auth"));

    private string Write(string name, string text)
    {
        var path = Path.Combine(_directory, name);
        File.WriteAllText(path, text);
        return path;
    }
}
