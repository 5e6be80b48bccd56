using System.Security.Cryptography;
using RedisInfra.Docker.Tests;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>One Docker deployment named <c>cache</c>, in a stack whose name is unique on the daemon.</summary>
internal sealed class DockerCache(PulumiStack stack, string stackName) : IAsyncDisposable
{
    public PulumiStack Stack => stack;

    /// <summary>Builds a stack file.</summary>
    /// <param name="setting">One more setting of the deployment.</param>
    public static string StackFile(string topology, string setting = "") => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: {{topology}}
              platform: { kind: docker, image: "{{TestImage.Name}}", subnet: 10.128.0.0/11 }
              {{setting}}
        """;

    public static async Task<DockerCache> Init(string file, string? program = null)
    {
        Requires.That(DockerDaemon.Try("image", "inspect", TestImage.Name) is not null, $"Docker has no image {TestImage.Name}: run tests/images/build.sh");
        var name = $"p{RandomNumberGenerator.GetHexString(6, lowercase: true)}";
        return new(await PulumiStack.Init(file, name, program), name);
    }

    /// <summary>Deploys the stack file and writes the keys as an application would.</summary>
    public async Task Deploy()
    {
        await stack.Up("--skip-preview");
        await CacheKeys.Write(stack);
    }

    /// <summary>Applies a stack file in one update, and reads all keys back.</summary>
    public async Task Change(string file)
    {
        stack.WriteStack(file);
        await stack.Up();
        await AssertHasAllKeys();
    }

    public Task AssertHasAllKeys() => CacheKeys.AssertAllPresent(stack);

    public string Container(string node) => $"{stackName}-{node}";

    /// <summary>The running containers, without the stack's prefix.</summary>
    public string[] Running() => [.. Lines("ps", "--format", "{{.Names}}").Select(name => name[(stackName.Length + 1)..]).Order(StringComparer.Ordinal)];

    /// <summary>The ids and start times of the running containers. They change when a node restarts.</summary>
    public string StartTimes() => DockerDaemon.Do(["inspect", "--format", "{{.Id}} {{.State.StartedAt}}", .. Running().Select(Container)]);

    /// <summary>The names of all containers, networks and volumes except the data volumes, which a destroy keeps.</summary>
    public string[] Leftovers() =>
    [
        .. Lines("ps", "--all", "--format", "{{.Names}}"),
        .. Lines("network", "ls", "--format", "{{.Name}}"),
        .. Lines("volume", "ls", "--quiet").Except(Lines("volume", "ls", "--quiet", "--filter", "label=redisinfra.data")),
    ];

    public void RemoveWithDocker() => DockerDaemon.RemoveStack(stackName);

    public async ValueTask DisposeAsync()
    {
        await stack.DisposeAsync();
        RemoveWithDocker();
    }

    private string[] Lines(params string[] words) => DockerDaemon.List(stackName, words);
}
