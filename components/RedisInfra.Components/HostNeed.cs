namespace RedisInfra.Components;

/// <summary>Something that a platform uses on the machine that deploys.</summary>
/// <param name="Name">What, such as <c>redis-server</c>.</param>
/// <param name="Use">What it is for.</param>
/// <param name="Remedy">How to get it.</param>
/// <param name="Found">Where or which it is; null where it lacks.</param>
public sealed record HostNeed(string Name, string Use, string Remedy, string? Found)
{
    /// <summary>Whether deployments do without, and only <see cref="Use"/> is missed.</summary>
    public bool Optional { get; init; }

    /// <summary>The Pulumi CLI. A version that is too old counts as missing.</summary>
    public static HostNeed Pulumi => PulumiCli.Need;

    /// <summary>A program, by any of its names on the PATH.</summary>
    public static HostNeed Program(string use, string remedy, params ReadOnlySpan<string> names)
    {
        string? found = null;
        foreach (var name in names)
            found ??= PathOf(name);
        return new(names[0], use, remedy, found);
    }

    private static string? PathOf(string program) => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Select(directory => Path.Combine(directory, program)).FirstOrDefault(File.Exists);
}
