namespace RedisInfra.Stacks;

/// <summary>The type of a setting's value.</summary>
internal enum SettingType
{
    /// <summary>A fixed set of settings, each under its key.</summary>
    Group,

    /// <summary>One of several groups, chosen by its key <c>kind</c>.</summary>
    Kinds,

    /// <summary>Values of one type, under names that the user chooses.</summary>
    Map,

    /// <summary>A list of values of one type.</summary>
    List,

    /// <summary>One of a fixed set of values.</summary>
    Choice,

    Text,
    Number,
    Flag,
    Size,
    Duration,
}
