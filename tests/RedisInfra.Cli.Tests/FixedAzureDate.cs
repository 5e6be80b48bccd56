using System.Runtime.CompilerServices;
using RedisInfra.Components;
using RedisInfra.Components.Tests.Azure;

namespace RedisInfra.Cli.Tests;

/// <summary>Fixes the date for stack files on Azure, so that tests of <c>azure-cache</c> still pass after the service is retired.</summary>
internal static class FixedAzureDate
{
    [ModuleInitializer]
    internal static void Apply() => AzurePlatform.DefaultClock = AzureSamples.ClockAt(AzureSamples.Now);
}
