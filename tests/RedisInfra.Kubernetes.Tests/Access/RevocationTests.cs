namespace RedisInfra.Kubernetes.Tests;

/// <summary>Revoking the passwords of a Secret that someone else manages, beside a writer that has the new one.</summary>
public sealed class RevocationTests(ITestOutputHelper output)
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster, Needs.Pulumi)]
    public async Task A_password_moves_to_an_existing_secret_and_is_revoked_again_and_again()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        var ns = data.Namespace;
        string[] pods = ["data-node-0", "data-node-1", "data-sentinel-0", "data-sentinel-1", "data-sentinel-2"];
        static string Stack(string auth) =>
            Stacks.Of("{ kind: sentinel, replicas: 1, sentinels: 3 }", $"{Stacks.Small}, auth: {{ {auth} }}", "alias: null", Stacks.Untimed);
        Task StoreAsync(string password) => ns.ApplyAsync($$"""
            { "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "own" }, "stringData": { "redis-password": "{{password}}" } }
            """);
        async Task<int> CountAcceptingAsync(string password) =>
            (await Task.WhenAll(pods.Select(pod => ns.RedisCliAsync(pod, "AUTH", "default", password)))).Count(reply => reply == "OK");
        async Task<TestClient> ChangeAsync(string password)
        {
            await StoreAsync(password);
            await ns.UntilAsync("the new password", async () => await CountAcceptingAsync(password) == pods.Length);
            return await TestClient.StartAsync(ns, secret: "own");
        }

        async Task AssertRevokesAsync(TestClient leaked, TestClient current, Func<Task> revoke)
        {
            Assert.Equal(pods.Length, await CountAcceptingAsync(leaked.Password));
            var primary = await current.PrimaryHostAsync();
            var session = leaked.AskAsync(primary, "BLPOP", "never", "0");
            await ns.UntilAsync(() => current.AskAsync(primary, "CLIENT", "LIST"), clients => clients.Contains("cmd=blpop", StringComparison.Ordinal));
            var writes = await current.WriteWhileAsync(async () =>
            {
                await revoke();
                Assert.Equal(0, await CountAcceptingAsync(leaked.Password));
                Assert.DoesNotContain("cmd=blpop", await current.AskAsync(primary, "CLIENT", "LIST"), StringComparison.Ordinal);
            });
            await session;
            output.WriteLine($"{writes}");
            Assert.Equal(0, writes.Lost);
        }

        async Task RevokeAsync() => ChildProcess.AssertSucceeded(await data.RunAsync("revoke", "--user", "default"), ["revoke"]);

        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.UpAsync(Stack(""), "--skip-preview");
            var generated = await TestClient.StartAsync(ns);
            await StoreAsync("the-first-of-the-vault");
            Assert.Equal(0, (await generated.WriteWhileAsync(() => data.UpAsync(Stack("existingSecret: own"), "--skip-preview"))).Lost);
            Assert.Contains("[previous-password]", (await data.RunAsync("status")).ToString(), StringComparison.Ordinal);

            var first = await ChangeAsync("the-first-of-the-vault");
            await AssertRevokesAsync(generated, first, RevokeAsync);
            var second = await ChangeAsync("the-second-of-the-vault");
            await AssertRevokesAsync(first, second, RevokeAsync);
            Assert.Contains("[no-new-password]", (await data.RunAsync("revoke", "--user", "default")).Error, StringComparison.Ordinal);

            // With this setting, an update revokes although none of its resources changes.
            var strict = Stack("existingSecret: own, acceptFormer: false");
            await data.UpAsync(strict, "--skip-preview");
            var third = await ChangeAsync("the-third-of-the-vault");
            await AssertRevokesAsync(second, third, () => data.UpAsync(strict, "--skip-preview", "--expect-no-changes"));

            await StoreAsync(first.Password);
            foreach (var pod in pods)
                await ns.UntilAsync(() => ns.LogAsync(pod), log => log.Contains("[password-revoked]", StringComparison.Ordinal));
            Assert.Equal((0, pods.Length), (await CountAcceptingAsync(first.Password), await CountAcceptingAsync(third.Password)));
        });
    }
}
