using System.Reflection;

namespace RedisInfra.Offline.Tests.StandIns;

/// <summary>The stand-ins as the build produced them.</summary>
internal static class StandIn
{
    public static IEnumerable<string> Packages =>
        Directory.GetFiles(Repository.Path("offline/api"), "*.txt").Select(file => Path.GetFileNameWithoutExtension(file));

    public static bool IsNameOnly(Type type) => type.GetCustomAttribute<ObsoleteAttribute>() is { IsError: true };

    /// <summary>Lists the full names of the public types that are not nested.</summary>
    public static IEnumerable<string> TypeNames(string package) =>
        Assembly.Load(package).GetExportedTypes().Where(type => !type.IsNested).Select(ApiPrinter.Name);

    /// <summary>Lists the namespaces that code can import: those with public types, and their parents.</summary>
    public static IEnumerable<string> Namespaces(string package) => (
        from type in Assembly.Load(package).GetExportedTypes()
        let parts = type.Namespace!.Split('.')
        from length in Enumerable.Range(1, parts.Length)
        select string.Join('.', parts[..length])).Distinct();
}
