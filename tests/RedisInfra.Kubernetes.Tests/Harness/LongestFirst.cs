using Xunit.Abstractions;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>
/// Starts CI's longest test classes first, and the others in the order of their names. In xUnit's random order, a long
/// class may start last, and then runs alone for minutes.
/// </summary>
internal sealed class LongestFirst : ITestCollectionOrderer
{
    public const string TypeName = "RedisInfra.Kubernetes.Tests.LongestFirst";

    private static readonly string[] s_longest =
    [
        nameof(AccessChangeTests), nameof(MishapTests), nameof(ExternalClientTests),
        nameof(BitnamiGuideTests), nameof(RenderedSentinelTests), nameof(GatewayUpgradeTests),
    ];

    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderBy(RankOf).ThenBy(collection => collection.DisplayName, StringComparer.Ordinal);

    private static int RankOf(ITestCollection collection) =>
        s_longest.TakeWhile(name => !collection.DisplayName.EndsWith($".{name}", StringComparison.Ordinal)).Count();
}
