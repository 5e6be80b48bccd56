using RedisInfra.Cli.Tests.Commands;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary><c>render --with-secrets</c> without a cluster keeps the secrets of the output directory or the state.</summary>
public sealed class RenderedSecretsTests : IDisposable
{
    private readonly ProjectRig _rig = new() { ["Pulumi.yaml"] = "name: redisinfra\n" };

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_fresh_clone_keeps_the_secrets_of_the_output_directory_and_remembers_them()
    {
        var first = await RenderAsync(Stack());
        Assert.Contains("[secrets-unchecked]", _rig.Error);
        DeleteState();

        Assert.Equal(first, await RenderAsync(Stack()));
        Assert.Equal(first, await RenderAsync(Stack(), "elsewhere"));
    }

    [Fact]
    public async Task Destroy_keeps_the_secrets_unless_it_deletes_data()
    {
        var first = await RenderAsync(Stack());

        Assert.Equal(0, await _rig.RunAsync("destroy", "--yes"));
        Assert.Equal(first, await RenderAsync(Stack(), "second"));
        Assert.Equal(0, await _rig.RunAsync("destroy", "--yes", "--delete-data"));
        Assert.Empty(first.Intersect(await RenderAsync(Stack(), "third"), StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("stringData: { operator: 'ENC[AES256_GCM,data:x]' }\nsops: {}\n")]
    public async Task A_fresh_clone_refuses_if_the_rendered_secrets_are_ignored_or_encrypted(string? replacement)
    {
        await RenderAsync(Stack());
        DeleteState();
        foreach (var file in Directory.GetFiles(_rig.PathOf("out"), "*-secret-*"))
        {
            File.Delete(file);
            if (replacement is not null)
                await File.WriteAllTextAsync(file, replacement);
        }

        // The first attempt must leave no secrets behind that the second would take for the deployed ones.
        await RefusedAsync(Stack(), "[secrets-unavailable]");
        await RefusedAsync(Stack(), "[secrets-unavailable]");
    }

    [Fact]
    public async Task A_rotation_needs_the_state_that_generated_the_next_secrets()
    {
        await RenderAsync(Stack());
        var before = Secrets();
        await RefusedAsync(Stack(passwords: 2), "auth.rotation: 2: ", "[rotation-skipped]");

        await RenderAsync(Stack(passwords: 1, ca: 1));
        var after = Secrets();
        var (was, now) = (PasswordsIn(before, "operator").Hashes, PasswordsIn(after, "operator").Hashes);
        Assert.Equal((was[1], was[0]), (now[0], now[2]));
        Assert.NotEqual(before.Certificates!.Certificate, after.Certificates!.Certificate);

        DeleteState();
        await RefusedAsync(Stack(passwords: 2, ca: 2), "auth.rotation: 2: ", "tls.rotation: 2: ", "[next-secrets-unknown]");
        await RefusedAsync(Stack(passwords: 0, ca: 0), "auth.rotation: 0: ", "tls.rotation: 0: ", "[rotation-behind]");
        await RefusedAsync(Stack(passwords: 1, ca: 1, alias: "redis-master"), "redis-master", "[ca-key-missing]");
    }

    [Fact]
    public async Task Without_the_state_a_users_password_is_still_rotated_and_previous_passwords_are_revoked()
    {
        await RenderAsync(Stack(passwords: 1));
        var before = Secrets();
        DeleteState();

        await RenderAsync(Stack(passwords: 1, more: "acceptFormer: false, users: { shop: { keys: ['*'], rotation: 1, acceptFormer: true } }"));
        var after = Secrets();
        Assert.Equal(PasswordsIn(before, "operator").Hashes.Take(2), PasswordsIn(after, "operator").Hashes);
        Assert.NotEqual(before.PasswordOf("shop"), after.PasswordOf("shop"));
        Assert.Equal(PasswordsIn(before, "shop").Hashes[0], PasswordsIn(after, "shop").Hashes[2]);
    }

    [Fact]
    public async Task Rotated_secrets_of_an_earlier_release_are_kept_although_they_name_no_generation()
    {
        var first = await RenderAsync(Stack(passwords: 2, ca: 2));
        DeleteState();
        foreach (var file in Directory.GetFiles(_rig.PathOf("out"), "*-secret-*"))
        {
            var withoutGenerations = File.ReadAllLines(file)
                .Where(line => !line.Contains("annotations:", StringComparison.Ordinal) && !line.Contains("generations:", StringComparison.Ordinal));
            File.WriteAllLines(file, withoutGenerations);
        }

        Assert.Equal(first, await RenderAsync(Stack(passwords: 2, ca: 2)));
    }

    [Fact]
    public async Task A_password_that_the_stack_file_no_longer_sets_is_replaced()
    {
        const string Chosen = "a-password-that-somebody-chose";
        await RenderAsync(Stack(more: $"password: {Chosen}"));
        Assert.Equal(Chosen, Secrets().PasswordOf("default"));

        await RenderAsync(Stack());
        Assert.NotEqual(Chosen, Secrets().PasswordOf("default"), StringComparer.Ordinal);
        Assert.Equal([AcceptedPasswords.HashOf(Chosen)], PasswordsIn(Secrets(), "default").Previous);

        DeleteState();
        await RenderAsync(Stack());
        Assert.Equal([AcceptedPasswords.HashOf(Chosen)], PasswordsIn(Secrets(), "default").Previous);
        await RenderAsync(Stack(more: "acceptFormer: false"));
        Assert.Empty(PasswordsIn(Secrets(), "default").Previous);

        _rig["Pulumi.local.yaml"] = Stack(more: $"password: {Chosen}");
        Assert.NotEqual(0, await _rig.RunAsync("render", "--with-secrets", "--out", "out"));
        MessageAssert.Contains("auth.password: ... [password-revoked]", _rig.Error);
    }

    private static AcceptedPasswords PasswordsIn(DeployedSecrets secrets, string user) => secrets.ToAccess().PasswordsOf(user)!.Accepted;

    private static string Stack(int passwords = 0, int ca = 0, string alias = "null", string more = "users: { shop: { keys: ['*'] } }") => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: { kind: standalone }
              platform: { kind: kubernetes, alias: {{alias}} }
              auth: { rotation: {{passwords}}, {{more}} }
              tls: { enabled: true, rotation: {{ca}} }
        """;

    private void DeleteState() => Directory.Delete(_rig.PathOf(".redisinfra"), recursive: true);

    private DeployedSecrets Secrets() => DeployedSecrets.Among("cache", [.. Directory.GetFiles(_rig.PathOf("out"), "*-secret-*").Select(YamlFile.Read)]);

    private async Task<List<string>> RenderAsync(string stack, string directory = "out")
    {
        _rig["Pulumi.local.yaml"] = stack;
        Assert.True(await _rig.RunAsync("render", "--with-secrets", "--out", directory) == 0, _rig.Error);
        List<string> secrets = [.. Directory.GetFiles(_rig.PathOf(directory), "*-secret-*").Order(StringComparer.Ordinal).Select(File.ReadAllText)];
        Assert.Equal(3, secrets.Count);
        return secrets;
    }

    private async Task RefusedAsync(string stack, params string[] parts)
    {
        _rig["Pulumi.local.yaml"] = stack;
        Assert.Equal(2, await _rig.RunAsync("render", "--with-secrets", "--out", "out"));
        Assert.All(parts, part => Assert.Contains(part, _rig.Error));
    }
}
