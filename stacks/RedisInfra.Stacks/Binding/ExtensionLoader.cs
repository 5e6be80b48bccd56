using System.Collections.Immutable;
using System.Reflection;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>
/// Loads custom topologies and platforms from the assemblies in <c>redisinfra:assemblies</c>. They stay loaded until the process exits.
/// </summary>
internal static class ExtensionLoader
{
    /// <summary>The configuration key, in a stack file or in <c>Pulumi.yaml</c>.</summary>
    public const string Key = "assemblies";

    /// <summary>Loads the assemblies that are not loaded yet.</summary>
    /// <param name="paths">The paths of the assemblies, relative to the project directory.</param>
    /// <param name="rootDirectory">The project directory.</param>
    /// <returns>An error for each assembly that cannot be used.</returns>
    public static ImmutableArray<SettingError> Load(IReadOnlyCollection<string> paths, string rootDirectory)
    {
        var errors = ImmutableArray.CreateBuilder<SettingError>();
        foreach (var path in paths)
            LoadKinds(path, rootDirectory, errors);

        if (paths.Count > 0)
            StackSettings.Describe();
        return errors.ToImmutable();
    }

    private static void LoadKinds(string path, string rootDirectory, ImmutableArray<SettingError>.Builder errors)
    {
        void AddError(string message, string code) => errors.Add(new($"redisinfra:{Key}", path, message) { Code = code });

        var file = Path.GetFullPath(UserPath.ExpandHome(path), rootDirectory);
        if (!File.Exists(file))
        {
            AddError("file not found. Build the assembly first, and give its path relative to the project directory", "file-not-found");
            return;
        }

        try
        {
            var assembly = LoadAssembly(file);
            Kinds<RedisTopology>.Add(assembly);
            Kinds<RedisPlatform>.Add(assembly);
            var allKinds = Kinds<RedisTopology>.All.Values.Concat(Kinds<RedisPlatform>.All.Values);
            if (!allKinds.Any(kind => kind.Assembly == assembly))
                AddError($"has no public record that derives from {nameof(RedisTopology)} or {nameof(ServicePlatform)}", "assembly-without-kinds");
        }
        catch (ArgumentException e)
        {
            AddError($"defines a topology or platform kind that already exists: {e.Message}", "duplicate-kind");
        }
        catch (Exception e) when (e is BadImageFormatException or IOException or TypeLoadException or ReflectionTypeLoadException
            or MissingMethodException or TargetInvocationException)
        {
            AddError($"cannot be loaded: {e.Message}", "assembly-unusable");
        }
    }

    // Prefer the copy that the program already references, if there is one.
    private static Assembly LoadAssembly(string file)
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
