using System.Collections.Immutable;
using RedisInfra.Components;

namespace RedisInfra.Stacks;

/// <summary>What a stack file adds to the preflight, under any engine.</summary>
internal static class StackPreflight
{
    /// <summary>The path under which the stack file has its deployments.</summary>
    public const string Path = "redisinfra:deployments";

    /// <summary>Describes all deployments for the preflight.</summary>
    public static ImmutableArray<PlannedDeployment> Describe(StackConfig config) =>
        [.. config.Deployments.Select(deployment => AksCustomResources.WithInstalledKinds(deployment.Describe(), config))];

    /// <inheritdoc cref="KnownPlatforms.RetainsData"/>
    public static bool RetainsData(string platform) => KnownPlatforms.RetainsData(platform);

    /// <summary>Returns instructions that list the lines to add to the stack file to confirm these changes.</summary>
    public static string Instructions(string stack, IEnumerable<Confirmation> confirmations)
    {
        string[] lines =
        [
            $"add these lines under `config:` in Pulumi.{stack}.yaml:",
            $"  redisinfra:{StackConfig.ConfirmKey}:",
            .. confirmations.Select(c => $"    {c.Deployment}: {c.Token}"),
        ];
        return string.Join('\n', lines);
    }
}
