namespace RedisInfra.Topology;

/// <summary>
/// Marks a setting that names something outside the deployment, and whose value does not decide which resources exist. Its type also
/// takes another resource's output (<see cref="ISettingValue.Input"/>).
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class ReferenceAttribute : Attribute
{
    /// <summary>The text that stands for a value that a preview does not know yet.</summary>
    public const string Unknown = "unknown-until-update";

    /// <summary>A <see cref="Placeholder"/> for the resource id of a subnet.</summary>
    public const string UnknownSubnet = $"/subscriptions/{Unknown}/resourceGroups/{Unknown}/providers/Microsoft.Network/virtualNetworks/{Unknown}/subnets/{Unknown}";

    /// <summary>A <see cref="Placeholder"/> for a URL.</summary>
    public const string UnknownUrl = $"https://{Unknown}.invalid/{Unknown}";

    /// <summary>The value while it is unknown. Set it if a platform parses the value. It must contain <see cref="Unknown"/>.</summary>
    public string Placeholder { get; init; } = Unknown;

    /// <summary>Whether the guards need the value, to find the deployment or to compare with it.</summary>
    public bool IsGuarded { get; init; }
}
