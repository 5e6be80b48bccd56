using k8s.Models;
using RedisInfra.Backups;

namespace RedisInfra.Operations.Tests;

/// <summary>What a backup pod learns of its owner, and how it gets its disk space.</summary>
public sealed class BackupPodTests
{
    private const long Gibibyte = 1024 * 1024 * 1024;
    private const string Resource = "ephemeral-storage";

    [Fact]
    public void An_owner_is_a_project_in_one_namespace_of_one_cluster()
    {
        static string Pem(string body) => $"-----BEGIN CERTIFICATE-----\n{body}\n-----END CERTIFICATE-----\n";

        var owner = ClusterBackupOwner.Of("shop", "redis", Pem("a"));
        var atNewSite = ClusterBackupOwner.Of("shop", "redis", Pem("b"));

        Assert.Equal(owner, ClusterBackupOwner.Of("shop", "redis", Pem("a") + Pem("ingress")));
        Assert.True(atNewSite.Id != owner.Id && atNewSite.Resembles(owner));
        Assert.All(
            [ClusterBackupOwner.Of("billing", "redis", Pem("a")), ClusterBackupOwner.Of("shop", "other", Pem("a"))],
            other => Assert.False(other.Id == owner.Id || other.Resembles(owner)));
    }

    [Fact]
    public void A_pod_that_needs_more_disk_says_how_much_and_the_next_one_requests_it()
    {
        var granted = $"{ScratchRequest.UnrequestedBytes}";
        ScratchShortage.Require(ScratchRequest.UnrequestedBytes, granted);
        ScratchShortage.Require(4 * Gibibyte, granted: null);
        var refusal = Assert.Throws<BackupException>(() => ScratchShortage.Require(4 * Gibibyte, granted));
        var limits = new Dictionary<string, ResourceQuantity>(StringComparer.Ordinal) { [Resource] = new("1Gi") };
        var container = new V1Container { Resources = new() { Limits = limits } };

        ScratchRequest.AddTo(container, ScratchShortage.FindIn($"a warning\n{refusal.Message}\n")!.Value);

        Assert.Equal(5 * Gibibyte, container.Resources.Requests[Resource].ToInt64());
        Assert.Equal(5 * Gibibyte, limits[Resource].ToInt64());
        Assert.Null(ScratchShortage.FindIn("another failure"));
    }
}
