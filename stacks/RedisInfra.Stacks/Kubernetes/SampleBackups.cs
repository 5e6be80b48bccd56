using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Finds the placeholders for backups in a production stack as we ship it. With them, an update would fail only after it has started the nodes.</summary>
internal static class SampleBackups
{
    public static IEnumerable<SettingError> Errors(IEnumerable<DeploymentConfig> deployments)
    {
        foreach (var deployment in deployments)
        {
            if (deployment.Platform is KubernetesPlatform { VerificationImage.Value: StarterSettings.SampleImage })
            {
                yield return Error($"{deployment.StackFilePath}.platform.verificationImage", StarterSettings.SampleImage,
                    "run `redisinfra image --repository REGISTRY/redis-verifier`, which pushes the image and replaces this value");
            }

            if (deployment.Settings.Backup.To is { AzureBlob.Value: StarterSettings.SampleContainer })
            {
                yield return Error($"{deployment.StackFilePath}.backup.to.azureBlob", StarterSettings.SampleContainer,
                    "replace it with your own container, bucket or claim");
            }
        }
    }

    private static SettingError Error(string path, string found, string remedy) =>
        new(path, found, $"is a placeholder from a sample; {remedy}. See docs/how-to/backups.md#scheduled-backups") { Code = "sample-value" };
}
