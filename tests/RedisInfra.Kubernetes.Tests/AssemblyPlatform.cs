using RedisInfra.Kubernetes.Tests;

// Test classes run in parallel, each in namespaces of its own. They mostly wait, but running pods cost CPU time, and other jobs share the machine.
[assembly: CollectionBehavior(MaxParallelThreads = 2)]
[assembly: TestCollectionOrderer(LongestFirst.TypeName, "RedisInfra.Kubernetes.Tests")]
[assembly: TestCaseOrderer(DeclarationOrder.TypeName, "RedisInfra.Kubernetes.Tests")]
[assembly: Runs(Needs.Linux)] // it uses the test cluster, or Wine
