using System.Collections.Immutable;
using RedisInfra.Stacks;

namespace RedisInfra.Engine;

/// <summary>Lists each deployment's settings for a proof. Secrets become keyed hashes, so they can be compared but not read.</summary>
internal static class SealedSettings
{
    private const string Seal = "[secret ";

    public static ImmutableSortedDictionary<string, ImmutableSortedDictionary<string, string>> Of(StackFile file, StackConfig config, ProofKey key)
    {
        string ValueOf(WrittenSetting setting) =>
            setting.IsHidden(file.SecretPaths) ? $"{Seal}{Convert.ToHexStringLower(key.Sign(setting.Value))}]" : setting.Value;

        return config.Deployments.ToImmutableSortedDictionary(
            deployment => deployment.Name,
            deployment => deployment.Written.ToImmutableSortedDictionary(entry => entry.Key, entry => ValueOf(entry.Value), StringComparer.Ordinal),
            StringComparer.Ordinal);
    }

    public static bool IsSealed(string? value) => value?.StartsWith(Seal, StringComparison.Ordinal) == true;

    public static string? Shown(string? value) => IsSealed(value) ? SettingValue.Mask : value;
}
