using RedisInfra.Components;

namespace RedisInfra.Engine;

/// <summary>The error for a command that needs the Pulumi CLI on a machine that lacks it.</summary>
internal static class MissingPulumi
{
    public const string Code = "pulumi-not-found";

    /// <summary>The cause and the remedy, worded to end a sentence.</summary>
    public static string Text => $"the Pulumi CLI is not on the PATH: {HostNeed.Pulumi.Remedy}";
}
