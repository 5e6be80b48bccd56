namespace RedisInfra.Kubernetes.Tests;

/// <summary>An existing Secret whose password ends in a newline, as <c>echo</c> and most editors write it.</summary>
public sealed class PasswordNewlineTests
{
    private const string Code = "[password-newline]";
    private const string Password = "a-password-from-a-text-file";

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_deployment_runs_and_the_newline_is_reported_until_it_is_removed()
    {
        await using var data = await TestDeployment.CreateAsync();
        var ns = data.Namespace;
        Task WriteSecretAsync(string password) =>
            ns.ApplyAsync($$"""{ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "own" }, "stringData": { "redis-password": "{{password}}" } }""");
        await ns.WithDiagnosticsAsync(async () =>
        {
            await WriteSecretAsync($@"{Password}\n");
            await data.DeployAsync(Stacks.Of(Stacks.Standalone, $"{Stacks.Small}, auth: {{ existingSecret: own }}"));

            var verify = await data.RunAsync("verify");
            Assert.True(verify.ExitCode == 0 && verify.ToString().Contains(Code, StringComparison.Ordinal), verify.ToString());
            var status = await data.RunAsync("status");
            Assert.True(status.ExitCode == 1 && status.ToString().Contains(Code, StringComparison.Ordinal), status.ToString());

            var variables = ChildProcess.AssertSucceeded(await data.RunAsync("outputs", "--format", "dotenv", "--show-secrets"), ["outputs"]);
            Assert.Contains($"REDIS_PASSWORD={Password}", variables.Split('\n'));
            Assert.Contains($"REDIS_URL=redis://default:{Password}@", variables, StringComparison.Ordinal);

            await WriteSecretAsync(Password);
            ChildProcess.AssertSucceeded(await data.RunAsync("status"), ["status"]);
            Assert.Equal("OK", await ns.RedisCliAsync("data-node-0", "AUTH", "default", Password));
        });
    }
}
