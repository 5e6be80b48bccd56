namespace RedisInfra.Topology.Tests;

public sealed class SecretPlaceholderTests
{
    public static TheoryData<string> Placeholders =>
    [
        "${REDIS_PASSWORD}", "${redis.current}", "${PASSWORD:-fallback}", "shop-${REDIS_PASSWORD}", "$REDIS_PASSWORD", "$PW", "$redisPassword",
        "$env:REDIS_PASSWORD", "$(cat password.txt)", "$(redisPassword)", "`cat password.txt`", "%REDIS_PASSWORD%", "%(password)s", "{password}",
        "{{ .Values.password }}", "{{resolve:secretsmanager:redis}}", "${{ secrets.REDIS }}", "<%= password %>", "#{RedisPassword}#", "#{Redis.Password}",
        "((redis-password))", "__REDIS_PASSWORD__", "@REDIS_PASSWORD@", "REDIS_PASSWORD", "${REDIS_PASSWORD}\n",
        "@Microsoft.KeyVault(SecretUri=https://shop.vault.azure.net/secrets/redis)", "https://shop.vault.azure.net/secrets/redis",
        "vault:secret/data/redis#password", "op://shop/redis/password", "ref+vault://secret/redis", "secretref:redis", "env:REDIS", "/run/secrets/redis",
        "arn:aws:secretsmanager:eu-west-1:1:secret:redis", "projects/shop/secrets/redis/versions/1", "ENC[AES256_GCM,data:x]",
        "v1:0123456789abcdef:0123456789abcdef0123456789abcd==",
        "[secret]", "[unknown]", "[object Object]", "********", "null", "undefined", "Pulumi.Output`1[System.String]", "System.Security.SecureString",
        "Calling [ToString] on an [Output<T>] is not supported.\n\nTo get the value",
        "<password>", "<your password>", "<path:secret/data/redis#password>", "changeme", "CHANGE_ME", "ChangeMe123!", "change-me-in-production",
        "replace-me", "your-redis-password-here", "xxxxxxxx", "TODO",
    ];

    [Theory]
    [MemberData(nameof(Placeholders))]
    public void A_text_that_stands_for_a_secret_is_recognized(string text) => Assert.NotNull(SecretPlaceholder.Describe(text));

    [Theory]
    [InlineData("")]
    [InlineData("$ecret123")]
    [InlineData("Pa$$WORD_2024")]
    [InlineData("$2b$12$R9h/cIPz0gi.URNNX3kh2O")]
    [InlineData("k3${Vw9Q}zLr7$(Xb2)")]
    [InlineData("%k3Vw9!zLr7Xb2N%")]
    [InlineData("<k3Vw9Q&zLr7Xb2>")]
    [InlineData("{3F2504E0-4F89-11D3-9A0C-0305E82C3301}")]
    [InlineData("changeme-k3Vw9QzLr7Xb2NfT")]
    [InlineData("vault-password-version-1")]
    [InlineData("DefaultEndpointsProtocol=https;AccountName=shop;AccountKey=k3Vw9Q==")]
    public void A_real_secret_may_have_the_same_characters(string text) => Assert.Null(SecretPlaceholder.Describe(text));

    [Theory]
    [InlineData(16)]
    [InlineData(64)]
    public void Random_passwords_pass(int length)
    {
        var random = new Random(length);
        var characters = Enumerable.Range('!', 94).Select(code => (char)code).ToArray();

        var passwords = Enumerable.Range(0, 20_000).Select(_ => random.GetString(characters, length));

        Assert.DoesNotContain(passwords, password => SecretPlaceholder.Describe(password) is not null);
    }
}
