using RedisInfra.Docker.Tests;

// Test classes run in parallel, each with its own stack. With more than three, servers on two cores start to miss their timeouts.
[assembly: CollectionBehavior(MaxParallelThreads = 3)]
[assembly: TestCaseOrderer(DeclarationOrder.TypeName, "RedisInfra.Docker.Tests")]
