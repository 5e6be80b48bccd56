using System.Xml.Linq;

namespace RedisInfra.Offline.Tests;

/// <summary>The versions of the official packages that RedisInfra references.</summary>
internal static class OfficialVersions
{
    public static string Of(string package) => XDocument.Load(Repository.Path("Directory.Packages.props")).Descendants("PackageVersion")
        .Single(version => (string?)version.Attribute("Include") == package).Attribute("Version")!.Value;
}
