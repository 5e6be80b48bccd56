using Xunit.Abstractions;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>
/// Starts the test classes in the order of their names. In xUnit's random order, the longest of CI's few classes may
/// start last, and then runs alone for minutes.
/// </summary>
internal sealed class NameOrder : ITestCollectionOrderer
{
    public const string TypeName = "RedisInfra.Kubernetes.Tests.NameOrder";

    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderBy(collection => collection.DisplayName, StringComparer.Ordinal);
}
