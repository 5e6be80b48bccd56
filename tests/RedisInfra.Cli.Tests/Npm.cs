using System.Diagnostics;

namespace RedisInfra.Cli.Tests;

/// <summary>Installs the npm packages that tests use, into a cache that later runs share.</summary>
internal static class Npm
{
    /// <summary>The directory for packages that tests install.</summary>
    public static string Cache { get; } = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache", "redisinfra-tests");

    /// <summary>Whether the package is cached, so that no network is needed.</summary>
    private static bool Has(string package) => Directory.Exists(ModulesOf(package));

    /// <summary>Installs the package if needed, and returns its node_modules directory.</summary>
    /// <param name="package">The package's name and version.</param>
    public static async Task<string> GetAsync(string package)
    {
        if (Has(package))
            return ModulesOf(package);
        // Another test project may need the package meanwhile, and must not see half of it.
        var home = Directory.CreateDirectory(Path.Combine(Cache, package, $"installing-{Guid.NewGuid():N}")).FullName;
        using var npm = Process.Start(new ProcessStartInfo("npm", ["install", "--no-audit", "--no-fund", "--ignore-scripts", "--prefix", home, package])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        })!;
        var (output, error) = (npm.StandardOutput.ReadToEndAsync(), npm.StandardError.ReadToEndAsync());
        await npm.WaitForExitAsync();
        if (npm.ExitCode != 0)
            throw new InvalidOperationException($"npm install {package}: {await error}{await output}");
        MoveToCache(home, package);
        return ModulesOf(package);
    }

    private static void MoveToCache(string home, string package)
    {
        try
        {
            Directory.Move(Path.Combine(home, "node_modules"), ModulesOf(package));
        }
        catch (IOException) when (Has(package))
        {
            // The other installation was faster.
        }

        Directory.Delete(home, recursive: true);
    }

    private static string ModulesOf(string package) => Path.Combine(Cache, package, "node_modules");
}
