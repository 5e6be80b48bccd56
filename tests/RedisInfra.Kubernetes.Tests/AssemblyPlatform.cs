using System.Runtime.Versioning;

// Test classes run in parallel, each with its own network. With more than three, servers on two cores start to miss their timeouts.
[assembly: CollectionBehavior(MaxParallelThreads = 3)]
[assembly: TestCaseOrderer(DeclarationOrder.TypeName, "RedisInfra.Kubernetes.Tests")]
[assembly: UnsupportedOSPlatform("windows")]
