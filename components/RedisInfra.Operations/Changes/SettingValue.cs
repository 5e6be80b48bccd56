namespace RedisInfra.Operations;

/// <summary>A setting's value for comparing, and its text for printing, which differs for a secret.</summary>
internal sealed record SettingValue(string Value, string? Shown)
{
    public const string Mask = "[secret]";

    public static SettingValue Of(string value, bool isSecret) => new(value, isSecret ? Mask : value);
}
