using System.Text.RegularExpressions;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>The applications' own network, in which a node answers to a host name. The stack never creates or removes it.</summary>
internal sealed partial record JoinedNetwork(string Name, string Alias)
{
    public const string Label = "redisinfra.joins";

    private const string Setting = "platform.existingNetwork";

    public string Text => $"{Name}/{Alias}";

    public static IEnumerable<SettingError> Validate(DockerPlatform platform, int dataNodes)
    {
        if (platform.Alias is { } alias && !NamePattern().IsMatch(alias))
            yield return new("platform.alias", alias, "must be a host name, such as redis") { Code = "invalid-value" };

        if (platform.ExistingNetwork is not { } name)
        {
            if (platform.Alias is not null)
                yield return new("platform.alias", platform.Alias, $"needs `{Setting}`") { Code = "needs-other-setting" };
            yield break;
        }

        if (!NamePattern().IsMatch(name) || name.Value is "bridge" or "host" or "none" or "default")
        {
            yield return new(Setting, name, "must be a user-defined network as `docker network ls` names it, such as shop_default")
            { Code = "invalid-value" };
        }

        if (dataNodes > 1)
        {
            yield return new(Setting, name,
                "needs `kind: standalone`, because a host name cannot follow the primary, and nodes announce addresses of their own "
                + "network. Connect the applications to that network instead (docs/how-to/docker.md#connect-another-container)")
            { Code = "conflicting-settings" };
        }
    }

    /// <summary>Returns a shell command that fails if the network does not exist.</summary>
    public string Probe(DockerPlatform platform) =>
        $"{{ {platform.Command($"network inspect {Name}")} || "
        + $"{{ echo '{Setting}: {Name}: cannot find this network; create it or correct the name [network-missing]' >&2; exit 1; }}; }}";

    /// <summary>Connects a container. The label makes both engines replace the container after a change.</summary>
    public void Connect(ContainerArgs args)
    {
        args.NetworksAdvanced.Add(new ContainerNetworksAdvancedArgs { Name = Name, Aliases = [Alias] });
        args.Labels.Add(new ContainerLabelArgs { Label = Label, Value = Text });
    }

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9_.-]{0,252}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();
}
