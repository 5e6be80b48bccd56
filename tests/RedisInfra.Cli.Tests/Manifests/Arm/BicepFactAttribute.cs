using System.Runtime.InteropServices;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>A test that needs the Bicep CLI. Its package restores everywhere, but it runs only on Linux x64.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class BicepFactAttribute : FactAttribute
{
    public BicepFactAttribute()
    {
        Skip = Effort.Ci.WhyNot();
        if (!OperatingSystem.IsLinux() || RuntimeInformation.ProcessArchitecture != Architecture.X64)
        {
            Skip = "needs Linux on x64";
        }
    }
}
