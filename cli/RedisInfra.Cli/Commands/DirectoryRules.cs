using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Engine.State;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary>Nodes of this machine keep their data in a directory that the stack file names: with another they would begin empty, beside those that run.</summary>
internal static class DirectoryRules
{
    private const string Setting = "platform.directory";

    /// <param name="state">Read only for a deployment on this machine.</param>
    public static IEnumerable<SettingError> Validate(StackConfig config, Lazy<StackState> state) =>
        from deployment in config.Deployments
        where deployment.Platform is LocalPlatform
        let before = state.Value.Outputs.Plain["settings"]?[deployment.Name] as JsonObject
        where (string?)before?["platform.kind"] == deployment.Platform.Kind
        let next = deployment.Written.GetValueOrDefault(Setting)?.Value
        where (string?)before[Setting] != next
        select new SettingError($"redisinfra:deployments.{deployment.Name}.{Setting}", next,
            $"can't change while the deployment exists, because its data is in {(string?)before[Setting] ?? new LocalPlatform().Directory}. Set it back, or back up, destroy, deploy and restore")
        { Code = "directory-change" };
}
