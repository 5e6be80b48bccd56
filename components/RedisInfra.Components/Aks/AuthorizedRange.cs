using System.Net;
using System.Net.Sockets;

namespace RedisInfra.Components;

/// <summary>Classifies an address or a CIDR block that may reach a cluster's API server.</summary>
internal static class AuthorizedRange
{
    private static readonly string[] s_notPublic =
    [
        "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.168.0.0/16",
        "198.18.0.0/15", "224.0.0.0/3",
    ];

    private static readonly string[] s_forDocumentation = ["192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24"];

    /// <summary>Whether the text is an IPv4 range outside the private and reserved blocks. For AKS, 0.0.0.0/32 means the cluster's own address.</summary>
    public static bool IsPublic(string text) => text == "0.0.0.0/32" || (Parse(text) is { } range && !IsWithin(range, s_notPublic));

    /// <summary>Whether the range is larger than any that one organization was given, as 0.0.0.0/0 and its halves are.</summary>
    public static bool IsVast(string text) => Parse(text) is { PrefixLength: < 8 };

    public static bool IsForDocumentation(string text) => Parse(text) is { } range && IsWithin(range, s_forDocumentation);

    private static IPNetwork? Parse(string text)
    {
        var written = text.Split('/')[0];
        // .NET also reads `7` and `010.1` as addresses.
        var isDotted = IPAddress.TryParse(written, out var address) && address.AddressFamily == AddressFamily.InterNetwork && address.ToString() == written;
        return isDotted && IPNetwork.TryParse(written == text ? $"{text}/32" : text, out var range) ? range : null;
    }

    private static bool IsWithin(IPNetwork range, string[] blocks) =>
        blocks.Select(block => IPNetwork.Parse(block)).Any(block => block.PrefixLength <= range.PrefixLength && block.Contains(range.BaseAddress));
}
