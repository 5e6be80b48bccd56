namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>The stack files of the examples: all are valid, and those for Kubernetes are rendered.</summary>
public sealed class ExampleStackTests
{
    // What needs an assembly of its own is tried with it, in RedisInfra.Examples.Tests.
    public static TheoryData<string> Files { get; } =
        [.. Directory.GetFiles(Repository.Path("examples"), "Pulumi.*.yaml", SearchOption.AllDirectories).Where(path => !path.Contains("own-platform", StringComparison.Ordinal)).Select(path => Path.GetRelativePath(Repository.Path(""), path))];

    [Theory, MemberData(nameof(Files))]
    public async Task It_is_valid(string file)
    {
        using var rig = new RenderRig();
        var code = await rig.RunAsync(Repository.Read(file));
        if (file.Contains("kubernetes", StringComparison.Ordinal) && !file.Contains("local", StringComparison.Ordinal))
            Assert.True(code == 0, rig.Error);
        else
            Assert.Contains("[nothing-to-render]", rig.Error, StringComparison.Ordinal);
    }
}
