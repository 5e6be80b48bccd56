namespace RedisInfra.Docker.Tests;

/// <summary>A stack on the Docker daemon, with a <see cref="Reservation"/> of its own.</summary>
internal class DockerStack : IAsyncDisposable
{
    public DockerStack()
    {
        Project = new TestProject("", Name) { DestroysOnDispose = false };
        DockerDaemon.RemoveStack(Name); // a killed run may have left containers of a stack with this name behind
    }

    public Reservation Reservation { get; } = Reservation.Take();

    public TestProject Project { get; }

    public string Name => Reservation.Stack;

    /// <summary>The label of everything that is removed with the stack.</summary>
    public string Label => $"redisinfra.stack={Name}";

    public string Container(string node) => $"{Name}-{node}";

    /// <summary>The names of the running containers.</summary>
    public string[] Running() => List("ps", "--format", "{{.Names}}");

    /// <summary>The names of all containers.</summary>
    public string[] Containers() => List("ps", "--all", "--format", "{{.Names}}");

    /// <summary>Changes when one of the nodes is restarted or replaced.</summary>
    public string StartedAt(params string[] nodes) => DockerDaemon.Do(["inspect", "--format", "{{.Id}} {{.State.StartedAt}}", .. nodes.Select(Container)]);

    public string Exec(string node, params string[] command) => DockerDaemon.Do(["exec", Container(node), .. command]).Trim();

    public void Kill(params string[] nodes) => DockerDaemon.Do(["kill", .. nodes.Select(Container)]);

    /// <summary>Sends each line to a node as the operator and returns the replies.</summary>
    public string[] Redis(string node, IEnumerable<string> lines, int port = 6379) => DockerDaemon.Redis(Container(node), node, lines, port);

    public bool IsPrimary(string node) => Redis(node, ["ROLE"])[0] == "master";

    /// <summary>Destroys the stack, deploys it again and checks the data. Then destroys it with its data.</summary>
    public async Task AssertDataOutlivesDestroy(Action assertHasData)
    {
        await Project.Succeeds("destroy", "--yes");
        Assert.Empty(Containers());
        Assert.Empty(Networks());

        await Project.Up();
        assertHasData();

        await Project.Succeeds("destroy", "--yes", "--delete-data");
        Assert.Empty(Containers());
        Assert.Empty(Volumes());
        Assert.False(File.Exists(Project.StateFile));
    }

    public async ValueTask DisposeAsync()
    {
        using (Reservation)
        {
            DockerDaemon.RemoveStack(Name);
            await Project.DisposeAsync();
        }
    }

    /// <summary>Runs the setup, and removes the stack if the setup fails.</summary>
    public static async Task<T> SetUpAsync<T>(T stack, Func<T, Task> setUp)
        where T : DockerStack
    {
        try
        {
            await setUp(stack);
            return stack;
        }
        catch
        {
            await stack.DisposeAsync();
            throw;
        }
    }

    private string[] Networks() => List("network", "ls", "--quiet");

    private string[] Volumes() => List("volume", "ls", "--quiet");

    private string[] List(params string[] command) => DockerDaemon.List(Name, command);
}
