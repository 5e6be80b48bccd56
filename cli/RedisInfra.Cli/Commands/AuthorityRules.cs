using System.Globalization;
using RedisInfra.Engine.State;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary>Nodes that run know the next authority, and none after it: nobody could tell them of one that they don't trust.</summary>
internal static class AuthorityRules
{
    private const string Certificate = "tls:index/selfSignedCert:SelfSignedCert";

    public static IEnumerable<SettingError> Validate(StackConfig config, StackState state) =>
        from deployment in config.Deployments
        let tls = deployment.Settings.Tls
        where tls is { Enabled: true, Issuer: TlsIssuer.SelfSigned }
        let first = $"{deployment.Name}-authority"
        let known = state.Resources.Where(r => r.Key.Type == Certificate).Select(r => r.Key.Name)
            .Where(name => name == first || (name.StartsWith($"{first}-", StringComparison.Ordinal) && int.TryParse(name.AsSpan(first.Length + 1), NumberStyles.None, CultureInfo.InvariantCulture, out _))).ToHashSet(StringComparer.Ordinal)
        where known.Count > 0 && !known.Contains(tls.Rotation == 0 ? first : string.Create(CultureInfo.InvariantCulture, $"{first}-{tls.Rotation}"))
        select new SettingError($"redisinfra:deployments.{deployment.Name}.tls.rotation", tls.Rotation.ToString(CultureInfo.InvariantCulture),
            "isn't the next rotation, so the running nodes would not trust the new CA. Raise the deployed value by one, and apply that before you raise it again")
        { Code = "rotation-skipped" };
}
