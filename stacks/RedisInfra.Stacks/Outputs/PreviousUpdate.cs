using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>The stack's outputs after its last successful update. Empty for a new stack.</summary>
internal sealed record PreviousUpdate
{
    public ImmutableArray<RunningDeployment> Deployments { get; init; } = [];

    /// <summary>The stack file's values, by deployment and path.</summary>
    public ImmutableDictionary<string, ImmutableDictionary<string, string>> Settings { get; init; } = [];

    public ImmutableDictionary<string, UpdateRecord> Records { get; init; } = [];

    /// <summary>The summary of the last verification.</summary>
    public string? Verification { get; init; }

    /// <summary>The kubeconfig of the stack's AKS cluster. Secret.</summary>
    internal string? Kubeconfig { get; private init; }

    /// <inheritdoc cref="ClusterMemory.OutputName"/>
    public string? ClusterIdentifier { get; private init; }

    /// <summary>Null if the stack created no AKS cluster, or if an earlier release ran the last update.</summary>
    public OwnedCluster? OwnedCluster { get; private init; }

    /// <summary>The name of the storage account and the registry of <c>aks.backups</c>. Null if the last update had none.</summary>
    public string? BackupsName { get; private init; }

    /// <summary>Returns a deployment's settings, or null if they are unknown. All count as secret if the last update did not record which are.</summary>
    public Dictionary<string, SettingValue>? SettingValuesOf(string deployment)
    {
        var lastRecord = Records.GetValueOrDefault(deployment);
        bool IsSecret(string path) => lastRecord is null || lastRecord.SecretSettings.Contains(path, StringComparer.Ordinal);

        return Settings.GetValueOrDefault(deployment)?.ToDictionary(
            setting => setting.Key, setting => SettingValue.Of(setting.Value, IsSecret(setting.Key)), StringComparer.Ordinal);
    }

    /// <summary>Reads the outputs with the engine's built-in function. A StackReference to this stack would show a change in every refresh.</summary>
    /// <param name="isRequired">Whether the run must stop without them, because the guards that prevent a loss of data need them.</param>
    /// <exception cref="RunException">They are required, and cannot be read.</exception>
    public static async Task<PreviousUpdate> ReadAsync(bool isRequired)
    {
        var deployment = Deployment.Instance;
        var name = $"{deployment.OrganizationName}/{deployment.ProjectName}/{deployment.StackName}";
        try
        {
            return Of(await ReadOutputsAsync(name));
        }
        catch (Exception e)
        {
            var message = $"cannot read the previous outputs of stack {name}: {e.Message} Without them, the guards on a removal and on a change of platform or "
                + "directory see only the default `platform.directory` and the default Docker daemon. On Azure they cannot run, and neither can the guards on rotations. ";
            if (isRequired)
            {
                const string Remedy = $"Run the update again. To deploy without these guards, set `{Confirmation.Unguarded}` for a deployment in `redisinfra:confirm`";
                throw new RunException($"{message}Nothing was changed. {Remedy} [previous-outputs-unreadable]", e);
            }

            Log.Warn($"{message}Changed settings are not listed, and all drills run [previous-outputs-unreadable]");
            return new();
        }
    }

    /// <summary>Reads the outputs of any stack, without registering a resource.</summary>
    public static async Task<ImmutableDictionary<string, object>> ReadOutputsAsync(string stack)
    {
        var result = await EngineQueries.ReadStackAsync(stack);
        return Map(result.GetValueOrDefault("outputs"));
    }

    private static PreviousUpdate Of(ImmutableDictionary<string, object> outputs) => new()
    {
        Deployments =
        [
            .. Texts(outputs.GetValueOrDefault("targets")).Values
                .Select(RunningDeployment.FromJson)
                .OrderBy(d => d.Name, StringComparer.Ordinal),
        ],
        Settings = Map(outputs.GetValueOrDefault("settings")).ToImmutableDictionary(d => d.Key, d => Texts(d.Value), StringComparer.Ordinal),
        Records = outputs.GetValueOrDefault(UpdateRecord.OutputName) is string records ? UpdateRecord.Read(records) : [],
        Verification = outputs.GetValueOrDefault(VerificationOutputs.SummaryOutput) as string,
        Kubeconfig = outputs.GetValueOrDefault("kubeconfig") as string,
        ClusterIdentifier = outputs.GetValueOrDefault(ClusterMemory.OutputName) as string,
        BackupsName = Map(outputs.GetValueOrDefault(AksBackupDefaults.OutputName)).GetValueOrDefault("name") as string,
        OwnedCluster = OwnedCluster.FromOutput(Texts(outputs.GetValueOrDefault(OwnedCluster.OutputName))),
    };

    private static ImmutableDictionary<string, object> Map(object? value) => value as ImmutableDictionary<string, object> ?? [];

    private static ImmutableDictionary<string, string> Texts(object? value) =>
        Map(value).ToImmutableDictionary(entry => entry.Key, entry => (string)entry.Value, StringComparer.Ordinal);
}
