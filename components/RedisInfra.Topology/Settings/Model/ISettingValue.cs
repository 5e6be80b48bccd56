using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>The value of a C# argument that is written as in Pulumi's own arguments. The <see cref="SettingsModel"/> sees only the plain value inside.</summary>
internal interface ISettingValue
{
    /// <summary>The part that is known, as a string or an immutable collection.</summary>
    object Plain { get; }

    /// <summary>The part that comes from other resources, as Pulumi's input type. Null if there is none.</summary>
    object? Input => null;

    /// <summary>False for the default of a collection that is left out of JSON (<see cref="JsonIgnoreCondition.WhenWritingDefault"/>) or that an initializer replaces.</summary>
    bool IsSet => true;
}

/// <summary>Names the type of <see cref="ISettingValue.Plain"/>. The type has a constructor that takes such a value.</summary>
internal interface ISettingValue<TPlain> : ISettingValue;
