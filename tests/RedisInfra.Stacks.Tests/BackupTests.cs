using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>Backup targets and schedules in a stack file.</summary>
public sealed class BackupTests
{
    private const string KubernetesWithVerifier = """ "kind": "kubernetes", "verificationImage": "verifier:1" """;

    [Theory]
    [InlineData(""" "kind": "local" """, """{ "to": { "directory": "backups" }, "keep": 3 }""")]
    [InlineData(""" "kind": "docker" """, """{ "to": { "s3": "bucket/path", "region": "eu-central-1", "credentials": "aws" } }""")]
    [InlineData(""" "kind": "local" """, """{ "to": { "directory": "a" }, "schedule": "0 3 * * *" }""")]
    [InlineData(""" "kind": "docker" """, """{ "to": { "directory": "a" }, "schedule": "0 3 * * *" }""")]
    [InlineData(KubernetesWithVerifier, """{ "to": { "pvc": "backups" }, "schedule": "*/15 0-6,22 1 * 0" }""")]
    [InlineData(""" "kind": "kubernetes" """, """{ "to": { "directory": "backups" } }""")]
    [InlineData(""" "kind": "kubernetes" """, """{ "to": { "s3": "bucket/path" } }""")]
    public void Each_platform_accepts_its_backup_targets(string platform, string backup) => Assert.Empty(Errors(platform, backup));

    [Theory]
    [InlineData(""" "kind": "local" """, """{ "to": { "pvc": "backups" } }""", "to.pvc", "directory ... [unsupported-on-platform]")]
    [InlineData(""" "kind": "local" """, """{ "to": { "directory": "a", "s3": "b" } }""", "to", "[backup-target-count]")]
    [InlineData(""" "kind": "local" """, """{ "to": { "s3": "https://b" } }""", "to.s3", "backups/redis")]
    [InlineData(""" "kind": "local" """, """{ "to": { "azureBlob": "container" } }""", "to.azureBlob", "https://ACCOUNT")]
    [InlineData(""" "kind": "local" """, """{ "to": { "directory": "a", "region": "eu" } }""", "to.region", "[needs-other-setting]")]
    [InlineData(""" "kind": "local" """, """{ "to": { "directory": "a" }, "keep": 0 }""", "keep", "1 ... 1000 ... [out-of-range]")]
    [InlineData(KubernetesWithVerifier, """{ "to": { "directory": "a" }, "schedule": "0 3 * * *" }""", "to.directory", "{ pvc: NAME }")]
    [InlineData(KubernetesWithVerifier, """{ "to": { "pvc": "a" } }""", "schedule", "0 3 * * *")]
    [InlineData(KubernetesWithVerifier, """{ "to": { "pvc": "a" }, "schedule": "0 25 * * *" }""", "schedule", "0 25 * * * ... 0 3 * * *")]
    [InlineData(KubernetesWithVerifier, """{ "schedule": "0 3 * * *" }""", "to", "{ s3: bucket/path }")]
    [InlineData(""" "kind": "azure-managed-redis" """, """{ "to": { "s3": "b" } }""", "", "[unsupported-on-platform]")]
    public void Invalid_backup_settings_are_refused_with_a_remedy(string platform, string backup, string path, string facts)
    {
        var error = Assert.Single(Errors(platform, backup), e => e.Path.Contains(".backup", StringComparison.Ordinal));
        Assert.Equal($"redisinfra:deployments.cache.backup{(path.Length > 0 ? "." : "")}{path}", error.Path);
        MessageAssert.Verify(facts, error.Describe());
    }

    private static IReadOnlyCollection<SettingError> Errors(string platform, string backup)
    {
        try
        {
            StackConfig.Read(new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["redisinfra:deployments"] = $$"""{ "cache": { "topology": { "kind": "standalone" }, "platform": { {{platform}} }, "backup": {{backup}} } }""",
            }, FileSystem.Root, "test");
            return [];
        }
        catch (SettingsException e)
        {
            return e.Errors;
        }
    }
}
