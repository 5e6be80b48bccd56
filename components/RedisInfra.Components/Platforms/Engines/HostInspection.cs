using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>Lets the program read the state of a platform, which the Pulumi engine cannot do for a Command.</summary>
internal static class HostInspection
{
    /// <summary>Runs a shell command. Returns its trimmed standard output if it succeeds, and its error output if it fails.</summary>
    public static Task<(bool Succeeded, string Text)> RunAsync(string command) => RunAsync(ProcessRequest.Of(command));

    /// <summary>Runs a program. Returns its trimmed standard output if it succeeds, and its error output if it fails.</summary>
    public static async Task<(bool Succeeded, string Text)> RunAsync(ProcessRequest request)
    {
        var result = await ProcessRunner.CaptureAsync(request);
        return (result.Succeeded, (result.Succeeded ? result.Output : result.Error).Trim());
    }
}
