using System.Collections.Immutable;
using System.Reflection;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>
/// Topologies and platforms of a team's own, which <c>redisinfra:assemblies</c> names. Once loaded they are there for the whole process, as assemblies are.
/// </summary>
public static class OwnKinds
{
    /// <summary>The key of a stack file, or of <c>Pulumi.yaml</c>.</summary>
    public const string Key = "assemblies";

    /// <summary>Loads what isn't there yet.</summary>
    /// <param name="paths">Of assemblies, relative to the project's directory.</param>
    /// <param name="rootDirectory">That directory.</param>
    /// <returns>What can't be used, and why.</returns>
    public static ImmutableArray<SettingError> Load(IReadOnlyCollection<string> paths, string rootDirectory)
    {
        var errors = ImmutableArray.CreateBuilder<SettingError>();
        foreach (var path in paths)
        {
            if (Refusal(Path.GetFullPath(path, rootDirectory)) is { } refusal)
                errors.Add(new($"redisinfra:{Key}", path, refusal.Message) { Code = refusal.Code });
        }

        if (paths.Count > 0)
            StackSettings.Describe();
        return errors.ToImmutable();
    }

    private static (string Message, string Code)? Refusal(string file)
    {
        if (!File.Exists(file))
            return ("isn't there: build it first; the path is relative to the project's directory", "file-not-found");
        try
        {
            var assembly = Open(file);
            Kinds<RedisTopology>.Add(assembly);
            Kinds<RedisPlatform>.Add(assembly);
            return Kinds<RedisTopology>.All.Values.Concat(Kinds<RedisPlatform>.All.Values).Any(kind => kind.Assembly == assembly)
                ? null
                : ($"has no public record that derives from {nameof(RedisTopology)} or {nameof(ServicePlatform)}", "assembly-without-kinds");
        }
        catch (ArgumentException e)
        {
            return ($"has a kind that is there already: {e.Message}", "duplicate-kind");
        }
        catch (Exception e) when (e is BadImageFormatException or IOException or TypeLoadException or ReflectionTypeLoadException or MissingMethodException or TargetInvocationException)
        {
            return ($"can't be used: {e.Message}", "assembly-unusable");
        }
    }

    // A program that refers to it has it already.
    private static Assembly Open(string file)
    {
        try
        {
            return Assembly.Load(AssemblyName.GetAssemblyName(file));
        }
        catch (FileNotFoundException)
        {
            return Assembly.LoadFrom(file);
        }
    }
}
