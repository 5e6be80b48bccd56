namespace RedisInfra.Topology.Tests;

/// <summary>Validation of the backup target and schedule.</summary>
public sealed class BackupRulesTests
{
    public static TheoryData<BackupTarget, string?> Targets { get; } = new()
    {
        { new() { Directory = "backups" }, null },
        { new() { S3 = "backups/redis", Region = "eu-central-1", Endpoint = "https://s3.example.com" }, null },
        { new() { AzureBlob = "https://shop.example.com/b" }, null },
        { new() { AzureBlob = "http://localhost/shop/b", Credentials = "key" }, null },
        { new(), "backup.to ... [backup-target-count]" },
        { new() { Directory = "a", Pvc = "b", S3 = "c", AzureBlob = "https://shop.example.com/b" }, "backup.to: directory, pvc, s3, azureBlob ... [backup-target-count]" },
        { new() { AzureBlob = "https://shop.example.com/b?sig=secret" }, "backup.to.azureBlob: https://shop.example.com/b: " },
        { new() { AzureBlob = "https://shop.example.com/" }, "backup.to.azureBlob" },
        { new() { AzureBlob = "http://shop.example.com/b" }, "backup.to.azureBlob" },
        { new() { S3 = "gs://backups" }, "backup.to.s3: gs://backups: " },
        { new() { Directory = "C://backups" }, null },
        { new() { Directory = "./$HOME/backups" }, null },
        { new() { Directory = "s3://bucket/path" }, "backup.to.directory: s3://bucket/path: " },
        { new() { Directory = "$HOME/backups" }, "backup.to.directory: $HOME/backups: " },
        { new() { S3 = "/backups" }, "backup.to.s3" },
        { new() { Pvc = "a", Region = "north" }, "backup.to.region: north: ... s3 ... [needs-other-setting]" },
        { new() { Pvc = "a", Endpoint = "there" }, "backup.to.endpoint: there: ... s3 ... [needs-other-setting]" },
    };

    [Theory]
    [MemberData(nameof(Targets))]
    public void A_backup_target_needs_exactly_one_valid_location(BackupTarget to, string? refusal)
    {
        if (refusal is null)
            Assert.Empty(Errors(new() { To = to }));
        else
            MessageAssert.Verify(refusal, Assert.Single(Errors(new() { To = to })));
    }

    [Theory]
    [InlineData("0 0 1 1 0")]
    [InlineData("59 23 31 12 6")]
    [InlineData("*/15 0-12/2,22 * 3-3 1-5")]
    public void A_valid_cron_schedule_is_accepted(string schedule) => Assert.Empty(Errors(new() { To = new() { Pvc = "a" }, Schedule = schedule }));

    [Theory]
    [InlineData("0 3 * *")]
    [InlineData("0,60 3 * * *")]
    [InlineData("0 3 0 * *")]
    [InlineData("*/0 3 * * *")]
    [InlineData("*/2/2 3 * * *")]
    [InlineData("1-2-3 3 * * *")]
    [InlineData("0 3-24 * * *")]
    [InlineData("0 3 * * 7")]
    [InlineData("0 22-2 * * *")]
    public void A_schedule_that_Kubernetes_would_reject_fails_validation(string schedule) => MessageAssert.Verify(
        $"backup.schedule: {schedule}: ", Assert.Single(Errors(new() { To = new() { Pvc = "a" }, Schedule = schedule })));

    [Fact]
    public void A_schedule_requires_a_backup_target() => MessageAssert.Verify("backup.to: ... [missing]", Assert.Single(Errors(new() { Schedule = "0 3 * * *" })));

    [Fact]
    public void Relative_backup_paths_are_resolved_against_the_project()
    {
        Assert.Equal(
            new() { Directory = Path.Combine("/shop", "backups"), Credentials = Path.Combine("/shop", "key") },
            new BackupTarget { Directory = "backups", Credentials = "key" }.In("/shop"));
        Assert.Equal(new() { S3 = "backups" }, new BackupTarget { S3 = "backups" }.In("/shop"));
    }

    private static IEnumerable<string> Errors(BackupSettings backup) =>
        SettingsRules.Validate(new StandaloneTopology(), new() { Backup = backup }).Select(e => e.Describe());
}
