using System.Diagnostics;
using System.Globalization;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>One local deployment named <c>cache</c> that the Pulumi CLI deployed, with keys that every later update must keep.</summary>
internal sealed class LocalCache(PulumiStack stack) : IAsyncDisposable
{
    public const string Standalone = "{ kind: standalone }";

    public PulumiStack Stack => stack;

    public TestProject Project => stack.Project;

    /// <summary>Builds a stack file.</summary>
    /// <param name="settings">Further settings of the deployment, one line each.</param>
    public static string StackFile(string topology, params string[] settings) => LocalStacks.Cache(topology, string.Join("\n      ", settings));

    /// <summary>Deploys the stack file and writes the keys as an application would.</summary>
    public static async Task<LocalCache> Deploy(string file)
    {
        var cache = new LocalCache(await PulumiStack.Init(file));
        await cache.Stack.Up("--skip-preview");
        await CacheKeys.Write(cache.Stack);
        return cache;
    }

    /// <summary>Applies a stack file in one update, and reads all keys back.</summary>
    public async Task Change(string file)
    {
        stack.WriteStack(file);
        await stack.Up();
        await AssertHasAllKeys();
    }

    public Task AssertHasAllKeys() => CacheKeys.AssertAllPresent(stack);

    /// <summary>The names of the nodes that have a directory.</summary>
    public string[] NodeDirectories() =>
        [.. Directory.GetDirectories(Project.DeploymentPath("cache", ""), "cache-*").Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    public Task<string> Ask(string node, params string[] command) => Project.RedisCli(node, "cache", command);

    /// <summary>Kills a node's server, and waits until it is gone.</summary>
    public Task Kill(string node) => Kill(Project, node);

    /// <inheritdoc cref="Kill(string)"/>
    public static async Task Kill(TestProject project, string node)
    {
        var pidFile = Path.Combine(project.DeploymentPath("cache", node), "run", "pid");
        var pid = int.Parse(await File.ReadAllTextAsync(pidFile), CultureInfo.InvariantCulture);
        using var server = Process.GetProcessById(pid);
        server.Kill();
        await Eventually.TrueAsync(() => !project.ServerIds().Contains(pid));
    }

    public ValueTask DisposeAsync() => stack.DisposeAsync();
}
