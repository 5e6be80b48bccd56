using Pulumi;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>The version of the Pulumi CLI that the program needs, and whether this machine has it.</summary>
internal static class PulumiCli
{
    public const string Download = "https://www.pulumi.com/docs/iac/download-install";

    /// <summary>The first release whose .NET language host passes the project's root directory to the program.</summary>
    public static Version MinimumVersion { get; } = new(3, 188, 0);

    /// <summary>False for an inline program of the Automation API, and for a component provider.</summary>
    public static bool StartedThisProcess => Environment.GetEnvironmentVariable("PULUMI_MONITOR") is { Length: > 0 };

    /// <summary>Looks for the CLI on the PATH and asks for its version.</summary>
    public static HostNeed Need
    {
        get
        {
            var advice = InstallAdvice.For(brew: "pulumi", winget: "Pulumi.Pulumi", otherwise: Download);
            var need = HostNeed.Program("pulumi up", $"install {MinimumVersion} or later {(advice == Download ? "from" : "with")} {advice}", "pulumi");
            if (need.Found is not { } path)
                return need;
            var version = new ProcessRequest(path, "version").WithVariable("PULUMI_SKIP_UPDATE_CHECK", "true");
            var (_, printed) = HostInspection.RunAsync(version).GetAwaiter().GetResult();
            return WithVersion(need, printed);
        }
    }

    /// <summary>Returns the directory of <c>Pulumi.yaml</c>. If the Pulumi CLI did not start the program, it may be the current directory instead.</summary>
    /// <exception cref="RunException">The Pulumi CLI is too old to name it.</exception>
    public static string ProjectDirectory()
    {
        var deployment = Deployment.Instance;
        try
        {
            return deployment.RootDirectory;
        }
        catch (InvalidOperationException e)
        {
            // An inline program and a component provider never get the directory.
            return StartedThisProcess
                ? throw new RunException($"this Pulumi CLI is too old. Install version {MinimumVersion} or later: {Download} [pulumi-too-old]", e)
                : Directory.GetCurrentDirectory();
        }
    }

    /// <param name="printed">The output of <c>pulumi version</c>, such as <c>v3.200.0</c> or <c>v3.201.0-alpha.1</c>.</param>
    internal static HostNeed WithVersion(HostNeed need, string printed)
    {
        if (VersionText.Parse(printed) is not { } version)
        {
            return need with { Found = null, Remedy = $"{need.Found} does not print its version; {need.Remedy}" };
        }

        return version < MinimumVersion
            ? need with { Found = null, Remedy = $"{need.Found} is {version}; {need.Remedy}" }
            : need with { Found = $"{need.Found} ({version})" };
    }
}
