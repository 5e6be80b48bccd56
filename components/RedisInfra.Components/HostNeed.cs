using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>A prerequisite that a platform needs on the machine that deploys.</summary>
/// <param name="Name">The prerequisite's name, such as <c>redis-server</c>.</param>
/// <param name="Use">What it is used for.</param>
/// <param name="Remedy">How to install it.</param>
/// <param name="Found">Its path or version, or null if it is missing.</param>
internal sealed record HostNeed(string Name, string Use, string Remedy, string? Found)
{
    /// <summary>Whether deployments work without it, so that only the feature named in <see cref="Use"/> is unavailable.</summary>
    public bool Optional { get; init; }

    /// <summary>The Pulumi CLI. A version that is too old counts as missing.</summary>
    public static HostNeed Pulumi => PulumiCli.Need;

    /// <summary>Looks for a program on the PATH under any of the given names.</summary>
    public static HostNeed Program(string use, string remedy, params ReadOnlySpan<string> names)
    {
        string? found = null;
        foreach (var name in names)
            found ??= ProgramPath.Find(name);
        return new(names[0], use, remedy, found);
    }
}
