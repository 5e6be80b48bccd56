using RedisInfra.Docker.Tests;

// Test classes run in parallel, each with its own stack. With more than two, servers on two cores start to miss their timeouts.
[assembly: CollectionBehavior(MaxParallelThreads = 2)]
[assembly: TestCaseOrderer(DeclarationOrder.TypeName, "RedisInfra.Docker.Tests")]
[assembly: Runs(Needs.Linux)] // it builds its images from Debian packages
