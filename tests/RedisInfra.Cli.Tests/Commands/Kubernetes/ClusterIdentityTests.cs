using System.Collections.Immutable;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests;

/// <summary>Accounts with different rights must agree on whether a cluster is the same.</summary>
public sealed class ClusterIdentityTests
{
    [Theory]
    [InlineData("kube-system=a redis=1", "kube-system=a redis=2", false)]
    [InlineData("kube-system=a redis=1", "kube-system=b redis=1", true)]
    [InlineData("kube-system=a redis=1", "redis=1", false)]
    [InlineData("kube-system=a redis=1", "redis=2", true)]
    [InlineData("redis=1", "kube-system=a redis=", true)]
    [InlineData("redis=1 cache=2", "redis=1 cache=3", false)]
    [InlineData("kube-system=a redis=", "redis=1", false)]
    [InlineData("kube-system=a", "", false)]
    public void Only_what_both_could_read_is_compared(string before, string now, bool isOther) =>
        Assert.Equal(isOther, Of(now).IsOtherThan(Of(before)));

    [Fact]
    public void An_account_with_fewer_rights_forgets_nothing() =>
        Assert.Equal(Of("kube-system=a redis=1").Uids, Of("redis=1").Including(Of("kube-system=a redis=")).Uids);

    private static ClusterIdentity Of(string uids) => new(uids.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(entry => entry.Split('='))
        .ToImmutableSortedDictionary(entry => entry[0], entry => entry[1], StringComparer.Ordinal));
}
