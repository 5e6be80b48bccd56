using System.Security.Cryptography;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>An input that makes the Pulumi engine run a Command again when the platform differs from the Command's inputs.</summary>
/// <remarks>
/// Pulumi runs a Command only when its inputs change. It does not notice a crashed node, and after a failed update it keeps the old inputs, so a
/// revert would run nothing. Therefore a Command deletes its stored revision when it starts and stores the new one when it succeeds. The program
/// passes the stored revision if the inputs are unchanged and a probe passes, and a new revision otherwise.
/// </remarks>
internal static class CommandRevision
{
    /// <summary>The environment variable that carries the revision to the Command.</summary>
    public const string Variable = "REDISINFRA_REVISION";

    /// <summary>Returns the stored revision if it was stored for these inputs and the probe passes, and otherwise a new one. Not secret.</summary>
    /// <param name="inputs">Everything that the Command applies. It may hold secrets only beside a generated password, because its hash is public.</param>
    /// <param name="readApplied">A shell command that prints the stored revision.</param>
    /// <param name="probe">A shell command that fails, and prints why, if the Command's result is no longer there.</param>
    public static Output<string> Of(ProgramEngine engine, Output<string> inputs, string readApplied, string probe) => Output.Unsecret(inputs.Apply(text =>
    {
        var digest = Digest.Of(text);
        if (Placeholder.IsIn(text) || Placeholder.IsIn(readApplied))
        {
            return New(digest);
        }

        return engine.IsLive
            ? Output.Create(FindValidRevisionAsync(digest, readApplied, probe)).Apply(stored => stored is null ? New(digest) : Output.Create(stored))
            : Output.Create(digest);
    }));

    private static async Task<string?> FindValidRevisionAsync(string digest, string readApplied, string probe)
    {
        var (isStored, revision) = await HostInspection.RunAsync(ProcessRequest.Shell(readApplied));
        if (!isStored || !revision.StartsWith($"{digest}.", StringComparison.Ordinal))
        {
            return null;
        }

        var (isHealthy, problems) = await HostInspection.RunAsync(ProcessRequest.Shell(probe));
        if (isHealthy)
        {
            return revision;
        }

        Log.Warn($"{problems}\nThis update repairs the deployment. [repair-needed]".TrimStart());
        return null;
    }

    // Unknown in a preview, so that an update plan saved from the preview accepts the random value.
    private static Output<string> New(string digest) => Deployment.Instance.IsDryRun
        ? OutputUtilities.CreateUnknown("")
        : Output.Create($"{digest}.{RandomNumberGenerator.GetHexString(8, lowercase: true)}");
}
