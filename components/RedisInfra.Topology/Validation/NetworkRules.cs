using System.Net;

namespace RedisInfra.Topology;

/// <summary>Validates which clients can reach a deployment.</summary>
internal static class NetworkRules
{
    internal const string ExposedCode = "exposed-without-password";

    private const string Path = "networking.allow";

    private static readonly IPNetwork[] s_loopback = [IPNetwork.Parse("127.0.0.0/8"), IPNetwork.Parse("::1/128")];

    internal static IEnumerable<SettingError> Validate(NetworkingSettings networking)
    {
        foreach (var (i, text) in networking.Allow.Index())
        {
            if (!IsCidrWithoutHostBits(text))
            {
                yield return new(
                    $"{Path}[{i}]", text, "must be a CIDR block with no host bits set, such as 10.20.0.0/16, or 10.20.30.40/32 for one host");
            }
        }
    }

    /// <summary>Rejects networks outside those that the platform already allows.</summary>
    /// <param name="reached">The networks that the platform allows. Loopback addresses are always allowed.</param>
    /// <param name="remedy">The error message, which says which clients can connect and what to do about others.</param>
    public static IEnumerable<SettingError> Within(NetworkingSettings networking, IEnumerable<IPNetwork> reached, string remedy)
    {
        foreach (var (i, text) in networking.Allow.Index())
        {
            if (!IPNetwork.TryParse(text, out var requested))
                continue; // Validate reports it
            if (!reached.Concat(s_loopback).Any(allowed => IsSupernetOf(allowed, requested)))
                yield return new($"{Path}[{i}]", text, remedy);
        }
    }

    /// <summary>Refuses a setting that exposes the deployment, if authentication is off. No waiver lifts this rule.</summary>
    internal static IEnumerable<SettingError> RequirePassword(RedisSettings settings, string path, string found, string clients)
    {
        if (!settings.Auth.Enabled)
        {
            yield return new(path, found, $"would let {clients} read and delete the data without a password. Set `auth.enabled: true`, or remove this setting")
            { Code = ExposedCode };
        }
    }

    private static bool IsCidrWithoutHostBits(string text) =>
        IPNetwork.TryParse(text, out var network) && IPAddress.Parse(text.Split('/')[0]).Equals(network.BaseAddress);

    private static bool IsSupernetOf(IPNetwork outer, IPNetwork inner) =>
        outer.BaseAddress.AddressFamily == inner.BaseAddress.AddressFamily
        && outer.PrefixLength <= inner.PrefixLength
        && outer.Contains(inner.BaseAddress);
}
