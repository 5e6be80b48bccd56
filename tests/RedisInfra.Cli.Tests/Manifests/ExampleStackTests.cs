using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>The stack files of the examples: all are valid, and those for Kubernetes are rendered.</summary>
public sealed class ExampleStackTests
{
    // The example that needs its own assembly is tested in RedisInfra.Examples.Tests.
    public static TheoryData<string> Files { get; } =
    [
        .. Directory.GetFiles(Repository.Path("examples"), "Pulumi.*.yaml", SearchOption.AllDirectories)
            .Where(path => !path.Contains("own-platform", StringComparison.Ordinal))
            .Select(path => Path.GetRelativePath(Repository.Path(""), path)),
    ];

    [Theory, MemberData(nameof(Files))]
    [Runs(Needs.Linux)] // most examples use the local platform
    public async Task Every_example_stack_file_is_valid(string file)
    {
        using var rig = new RenderRig();
        var code = await rig.RunAsync(Repository.Read(file), [.. OtherLocalPorts(Repository.Read(file))]);
        if (file.Contains("kubernetes", StringComparison.Ordinal) && !file.Contains("local", StringComparison.Ordinal))
            Assert.True(code == 0, rig.Error);
        else
            Assert.Contains("[nothing-to-render]", rig.Error, StringComparison.Ordinal);
    }

    /// <summary>The local platform checks that its ports are free, and many machines run a Redis on the default ones.</summary>
    private static IEnumerable<string> OtherLocalPorts(string stack)
    {
        if (!stack.Contains("kind: local", StringComparison.Ordinal))
            return [];
        var yaml = new YamlStream();
        yaml.Load(new StringReader(stack));
        var names = ((YamlMappingNode)yaml.Documents[0].RootNode["config"]["redisinfra:deployments"]).Children.Keys;
        return names.SelectMany((name, i) => (string[])
        [
            "-c", $"redisinfra:deployments.{name}.networking.port={14000 + (100 * i)}",
            "-c", $"redisinfra:deployments.{name}.networking.sentinelPort={14050 + (100 * i)}",
        ]);
    }
}
